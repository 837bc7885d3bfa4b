package dev.reseat.servers;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Marks tests that need real external plugins, which Go builds. The first plugin is built before the first of these tests.
/// If that fails, they are skipped with the reason, or fail under `RESEAT_CI=true`. A test with plugins also needs [RealServer].
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("real")
@ExtendWith(RealPluginsCondition.class)
public @interface RealPlugins {}
