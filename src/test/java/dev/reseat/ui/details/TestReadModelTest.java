package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.session.Connection;
import dev.reseat.session.SavedTestReads;
import dev.reseat.ui.state.Preferences;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Names, tries and saves the read that tests a mount.
class TestReadModelTest {
    private static final MountPath CORP = MountPath.auth("corp");

    private final FakeCluster cluster = new FakeCluster(SampleCluster.full());
    private final Preferences preferences = FakeServices.preferences();

    TestReadModelTest() {
        cluster.testing((_, _) -> new TestResult.Works(List.of("max_ttl"), 0));
    }

    /// The details of the mount in a new window.
    private TestReadModel opened(NodeAddress address) {
        TestReadModel model =
                new TestReadModel(
                        FakeServices.of(
                                new Threads(Runnable::run, Runnable::run),
                                Clock.fixed(SampleCluster.READ, ZoneOffset.UTC),
                                preferences,
                                (_, _, _) -> ""));
        model.show(
                CORP,
                SampleCluster.full(),
                Optional.of(Example.connection(cluster, "eu", Environment.PRODUCTION, address)));
        return model;
    }

    private String said(String typed) {
        TestReadModel model = opened(SampleCluster.ADDRESS);
        model.attempt(typed);
        return model.get().said();
    }

    private String saved() {
        return opened(SampleCluster.ADDRESS).saved();
    }

    @Test
    void aReadForAPluginGoesToItsOtherMountsUnlessTheyHaveTheirOwn() {
        MountPath ci = MountPath.auth("corp-ci");
        MountPath partners = MountPath.auth("corp-partners");
        UiServices services =
                FakeServices.of(
                        new Threads(Runnable::run, Runnable::run),
                        Clock.fixed(SampleCluster.READ, ZoneOffset.UTC),
                        preferences,
                        (_, _, _) -> "");
        Connection on =
                Example.connection(cluster, "eu", Environment.PRODUCTION, SampleCluster.ADDRESS);
        SavedTestReads reads = new SavedTestReads(services.remembered());
        TestRead own = new TestRead("auth/corp-partners/roles/");
        reads.share(on, partners, Optional.of(own), List.of());
        TestReadModel model = new TestReadModel(services, _ -> List.of(ci, partners));
        model.show(CORP, SampleCluster.full(), Optional.of(on));

        model.attempt("auth/corp/config");
        assertEquals(Optional.of(new TestRead("auth/corp-ci/config")), reads.of(on, ci));
        assertEquals(Optional.of(own), reads.of(on, partners));

        model.attempt("");
        assertEquals(Optional.empty(), reads.of(on, ci));
        assertEquals(Optional.of(own), reads.of(on, partners));
    }

    @Test
    void aReadThatWorksIsSavedForThisMountOfThisCluster() {
        assertEquals("Works. Saved for the next reload.", said(" auth/corp/config "));
        assertEquals("auth/corp/config", saved());
        assertEquals("", opened(new NodeAddress("https://other.example.com:8200")).saved());
    }

    @Test
    void aReadThatFailsIsToldAndNotSaved() {
        cluster.testing((_, _) -> new TestResult.Fails(500, "no key"));
        assertEquals("Fails: no key", said("auth/corp/config"));
        cluster.testing((_, _) -> new TestResult.Fails(404, ""));
        assertEquals("There is nothing at auth/corp/config.", said("auth/corp/config"));
        cluster.testing((_, _) -> new TestResult.Fails(405, "unsupported operation"));
        assertTrue(said("auth/corp/role").contains("add a slash at the end"));
        assertEquals("", saved());
    }

    @Test
    void aPathThatMustNotBeReadIsRefusedAndNothingIsSent() {
        assertTrue(said("sys/raw/core").startsWith("Enter a path that begins with auth/corp/"));
        assertTrue(said("auth/corp/login").startsWith("Reading this path may create"));
        assertEquals(List.of(), cluster.tested());
    }

    @Test
    void aLateAnswerDoesNotReplaceWhatWasTypedSince() {
        for (String since : List.of("auth/corp/role/", "")) {
            TestReadModel model = opened(SampleCluster.ADDRESS);
            cluster.testing((_, read) -> {
                if (read.path().equals("auth/corp/config")) {
                    model.attempt(since);
                }
                return new TestResult.Works(List.of("max_ttl"), 0);
            });
            model.attempt("auth/corp/config");
            assertEquals(since, saved());
        }
    }

    @Test
    void aDoubleClickSendsItOnce() {
        TestReadModel model = opened(SampleCluster.ADDRESS);
        cluster.testing((_, read) -> {
            if (cluster.tested().size() == 1) {
                model.attempt(read.path());
            }
            return new TestResult.Works(List.of("max_ttl"), 0);
        });
        model.attempt("auth/corp/config");
        assertEquals(1, cluster.tested().size());
        assertEquals("auth/corp/config", saved());
    }

    @Test
    void anEmptyFieldRemovesIt() {
        said("auth/corp/config");
        assertEquals("Removed. Reloads no longer test this mount.", said(""));
        assertEquals("", saved());
    }
}
