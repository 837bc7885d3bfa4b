/// The only door to a cluster. Whatever changes a server passes [dev.reseat.session.Session] with an approval. Knows no window.
package dev.reseat.session;
