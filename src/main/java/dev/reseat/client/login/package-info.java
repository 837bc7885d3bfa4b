/// Gets a token from an auth method, and keeps it valid.
package dev.reseat.client.login;
