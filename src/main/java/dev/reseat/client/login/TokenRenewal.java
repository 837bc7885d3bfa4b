package dev.reseat.client.login;

import dev.reseat.client.http.ReadResponse;
import dev.reseat.vault.address.Token;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/// Decides when to renew or replace a token. Reseat renews its own token after two thirds of its life. A token from the
/// environment is replaced when it ends, by the one that an agent has written for the same user. Before that, a new token there
/// may be another cluster's.
public final class TokenRenewal {
    private static final int PARTS = 3;

    /// In seconds. Agents write a new token when a tenth of the old one's life is left, or more.
    private static final int ENDING = 300;

    private final InstantSource clock;
    private final boolean obtained;
    private final Supplier<Optional<Token>> environment;
    private Instant next = Instant.MIN;
    private boolean limited;
    private boolean shared;
    private String owner = "";
    private String tried = "";

    /// @param environment reads the environment's token; returns none if the one in use is from elsewhere
    public TokenRenewal(
            InstantSource clock, boolean obtained, Supplier<Optional<Token>> environment) {
        this.environment = environment;
        this.clock = clock;
        this.obtained = obtained;
    }

    /// This computer's time.
    Instant now() {
        return clock.instant();
    }

    synchronized boolean due(JsonNode token) {
        limited = token.path("num_uses").asInt(0) > 0;
        owner = owner(token);
        long left = token.path("ttl").asLong(0);
        boolean due =
                obtained
                        && token.path("renewable").asBoolean(false)
                        && left * PARTS < token.path("creation_ttl").asLong(0)
                        && !clock.instant().isBefore(next);
        if (due) {
            // Otherwise each refresh would renew a token that has reached its maximum life.
            next = clock.instant().plusSeconds(left / 2);
        }
        return due;
    }

    /// Returns the environment's next token if the one in use ends.
    ///
    /// @param now what the server says of the one in use
    synchronized Optional<Token> next(ReadResponse now) {
        long left = now.json().path("data").path("ttl").asLong(0);
        boolean ends = now.status() == 403 || (left > 0 && left < ENDING);
        return ends ? environment.get().filter(t -> !t.reveal().equals(tried)) : Optional.empty();
    }

    /// Returns true if the server accepts another token, and it is of the same user as the one that was looked up last.
    synchronized boolean accepts(Token other, ReadResponse reply) {
        // Anything else says nothing about the token.
        tried = reply.ok() || reply.status() == 403 ? other.reveal() : tried;
        return reply.ok() && !owner.isEmpty() && owner(reply.json().path("data")).equals(owner);
    }

    /// Tokens without an identity, such as those that other tokens have created, are only known by their name.
    private static String owner(JsonNode token) {
        String entity = token.path("entity_id").asString("");
        return entity.isEmpty() ? "name " + token.path("display_name").asString("") : entity;
    }

    /// Returns true if Reseat has obtained the token, and nobody else uses it.
    public synchronized boolean owned() {
        return obtained && !shared;
    }

    public synchronized void share(boolean now) {
        shared = now;
    }

    /// Returns true if the token last seen allows a limited number of requests.
    public synchronized boolean limited() {
        return limited;
    }
}
