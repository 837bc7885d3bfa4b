package dev.reseat.history;

import dev.reseat.text.SecretPatterns;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.jdk.StringDeserializer;
import tools.jackson.databind.module.SimpleModule;

/// Redacts the texts of a stored run while it is read, because earlier releases knew fewer [SecretPatterns].
final class RedactedWords extends ValueDeserializer<String> {
    /// The fields that can quote a server. Names, requests and the user's own texts stay as they are.
    private static final Set<String> FIELDS =
            Set.of(
                    "beside",
                    "cause",
                    "error",
                    "impaired",
                    "proof",
                    "sentence",
                    "silent",
                    "text",
                    "unconfirmed",
                    "unlisted",
                    "unread",
                    "unseen",
                    "untold",
                    "warnings",
                    "why",
                    "words");

    static JacksonModule module() {
        return new SimpleModule().addDeserializer(String.class, new RedactedWords());
    }

    @Override
    public ValueDeserializer<?> createContextual(
            DeserializationContext context, @Nullable BeanProperty field) {
        return field != null && FIELDS.contains(field.getName())
                ? this
                : StringDeserializer.instance;
    }

    @Override
    public String deserialize(JsonParser json, DeserializationContext context) {
        return SecretPatterns.redact(StringDeserializer.instance.deserialize(json, context));
    }
}
