package dev.reseat.client.read;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.vault.address.Namespace;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ScopeRuleTest {

    private static final String REQUIRES = "{\"required_parameters\":[\"scope\"]}";

    private static boolean requires(String namespace, String acl) {
        return ScopeRule.in(JsonMapper.shared().readTree(acl), new Namespace(namespace));
    }

    @Test
    void theExactPathDecidesAndOtherwiseTheLongestPrefix() {
        assertTrue(
                requires(
                        "",
                        "{\"exact_paths\":{\"sys/plugins/reload/backend\":%s}}"
                                .formatted(REQUIRES)));
        assertTrue(
                requires(
                        "team",
                        "{\"glob_paths\":{\"team/\":{},\"team/sys/plugins/\":%s}}"
                                .formatted(REQUIRES)));
        assertFalse(
                requires(
                        "",
                        "{\"exact_paths\":{\"sys/plugins/reload/backend\":{}},\"glob_paths\":{\"sys/\":%s}}"
                                .formatted(REQUIRES)));
    }

    @Test
    void aScopeThatIsOnlyAllowedCanBeLeftOut() {
        assertFalse(
                requires(
                        "",
                        "{\"exact_paths\":{\"sys/plugins/reload/backend\":{\"allowed_parameters\":{\"scope\":[\"global\"]}}}}"));
        assertFalse(requires("", "{\"root\":true}"));
    }
}
