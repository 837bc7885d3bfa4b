/// Holds the state of the Reload panel in [ReloadModel], and passes plans and approvals to the session.
package dev.reseat.ui.reload.model;
