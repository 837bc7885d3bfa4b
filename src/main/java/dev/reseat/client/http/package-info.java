/// Carries requests to servers, directly or through proxies and tunnels, and turns errors into failures without secrets.
package dev.reseat.client.http;
