package dev.reseat.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.vault.plugins.MountPath;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which paths a person may name to test a mount.
class TestReadTest {
    private static final MountPath AWS = MountPath.secret("aws");

    @Test
    void aPathThatEndsInASlashIsListed() {
        assertTrue(TestRead.of(AWS, "aws/roles/").orElseThrow().lists());
        assertFalse(TestRead.of(AWS, "aws/config/root").orElseThrow().lists());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "roles",
                "awsome/roles",
                "sys/raw/x",
                "aws/../sys/raw",
                "aws/./x",
                "aws/roles?list=true",
                "aws/roles#x",
                "aws//roles",
                "/aws/roles"
            })
    void aPathThatLeadsOutOfTheMountIsNone(String typed) {
        assertEquals(Optional.empty(), TestRead.of(AWS, typed));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "aws/creds/admin",
                "aws/sts/admin",
                "aws/login",
                "aws/token/create",
                "aws/rotate-root",
                "aws/crl/rotate"
            })
    void aReadThatCreatesOrReplacesCredentialsIsNotHarmless(String typed) {
        assertFalse(TestRead.of(AWS, typed).orElseThrow().harmless(AWS));
    }

    @Test
    void theNameOfTheMountItselfDoesNotCount() {
        MountPath login = MountPath.auth("login");
        assertTrue(TestRead.of(login, "auth/login/config").orElseThrow().harmless(login));
    }
}
