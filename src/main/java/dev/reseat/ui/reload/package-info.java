/// Shows a reload from selection to verdict. It decides nothing: plans and approvals go to the window's
/// [dev.reseat.session.Session]. Begin with [dev.reseat.ui.reload.ReloadModel].
package dev.reseat.ui.reload;
