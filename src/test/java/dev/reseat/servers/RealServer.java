package dev.reseat.servers;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Marks tests that need a real `bao` or `vault`. It is downloaded before the first of them. If that fails, they are skipped
/// with the reason, or fail under `RESEAT_CI=true`.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("real")
@ExtendWith(RealServerCondition.class)
public @interface RealServer {
    Product value() default Product.OPENBAO;
}
