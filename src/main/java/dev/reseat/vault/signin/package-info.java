/// Defines the port [SignIn], with the auth methods and the questions to the user.
package dev.reseat.vault.signin;
