package dev.reseat.vault.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteTest {
    /// Reads `id name address place nodes`, with `-` for what is unknown.
    private static Site site(String text) {
        String[] parts = text.replace("-", "").split(" ", -1);
        Set<String> nodes = parts[4].isEmpty() ? Set.of() : Set.of(parts[4].split("\\+", -1));
        return new Site(parts[0], parts[1], parts[2], parts[3], nodes);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a forward leads to another cluster of that name, A vault lb - n1, B vault lb - n1, false, false",
        "another address shares a node, A vault lb - n1+n2, A vault n2 - n2+n3, true, false",
        "a restored copy has other nodes, A vault lb - n1+n2, A vault staging - s1+s2, false, false",
        "all nodes were replaced behind one address, A vault lb - n1, A vault lb - n7, true, true",
        "one side doesn't know its nodes, A vault lb - -, A vault staging - s1, true, false",
        "a copy in another context, A vault pod eu/vault n1, A vault pod us/vault n1, false, false",
        "a copy in another namespace, A vault pod eu/vault n1, A vault pod eu/copy n1, false, false",
        "pods and their ingress, A vault pod eu/vault n1, A vault ingress - n1, true, false",
        "one ID under another name, A vault lb - n1, A copy lb - n1, true, false",
        "a run without an ID at its address, - vault lb - -, A vault lb - n1, true, true",
        "a run without an ID elsewhere, - vault lb - -, A vault n1 - n1, true, false",
        "a run without an ID under another name, - vault lb - -, A other lb - n1, false, false",
        "a run without ID and name at its address, - - lb - -, A vault lb - n1, true, true",
        "a run without ID and name elsewhere, - - lb - -, A vault n1 - n1, false, false",
        "two practice clusters, - practice port1 - -, - practice port2 - -, false, false"
    })
    void clustersAreComparedAlikeFromBothSides(
            String situation, String then, String now, boolean cluster, boolean entry) {
        assertEquals(cluster, site(then).isSameCluster(site(now)), situation);
        assertEquals(cluster, site(now).isSameCluster(site(then)), situation);
        assertEquals(entry, site(then).isSameEntry(site(now)), situation);
    }
}
