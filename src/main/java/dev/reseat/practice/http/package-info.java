/// Serves HTTP/1.1 on loopback, and notices a client that disconnects, which the JDK's server never does.
package dev.reseat.practice.http;
