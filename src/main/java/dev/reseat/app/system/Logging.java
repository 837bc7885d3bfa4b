package dev.reseat.app.system;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.RollingPolicy;
import ch.qos.logback.core.rolling.RolloverFailure;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.rolling.helper.CompressionMode;
import ch.qos.logback.core.util.FileSize;
import dev.reseat.history.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Configures a small log file that only its owner can read, because it contains addresses and paths. Done in code, because
/// parsing an XML file would slow the start.
public final class Logging {
    private Logging() {}

    /// Starts logging into a file.
    ///
    /// @param level `DEBUG` adds requests (method, path, status, time) and the phases of the start
    public static void into(Path file, String level) {
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            return;
        }
        context.reset();
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(
                "%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level [%thread] %logger{0} %msg%n%ex{8}");
        encoder.start();
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        appender.setContext(context);
        // Logback trims the text, and a relative path can begin with a space.
        appender.setFile(file.toAbsolutePath().toString());
        appender.setEncoder(encoder);
        own(file);
        SizeBasedTriggeringPolicy<ILoggingEvent> size = new SizeBasedTriggeringPolicy<>();
        size.setContext(context);
        size.setMaxFileSize(new FileSize(2 * FileSize.MB_COEFFICIENT));
        size.start();
        appender.setRollingPolicy(new OlderLogs(file));
        appender.setTriggeringPolicy(size);
        appender.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.WARN);
        context.getLogger("dev.reseat").setLevel(Level.toLevel(level, Level.INFO));
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
    }

    /// Restricts the file before it has content. If that fails, the appender reports the problem.
    private static void own(Path file) {
        try {
            OwnerOnly.create(file);
        } catch (IOException _) {
            // The program also starts without a log.
        }
    }

    /// Keeps two older files, and restricts each new one like the first. Logback's own policies read the whole path as a
    /// pattern, in which `%` and brackets have a meaning.
    private record OlderLogs(Path file) implements RollingPolicy {
        @Override
        public void rollover() {
            try {
                if (Files.exists(older(1))) {
                    Files.move(older(1), older(2), StandardCopyOption.REPLACE_EXISTING);
                }
                Files.move(file, older(1));
            } catch (IOException e) {
                throw new RolloverFailure("the log can’t be renamed", e);
            }
            own(file);
        }

        private Path older(int number) {
            return file.resolveSibling(file.getFileName() + "." + number);
        }

        @Override
        public String getActiveFileName() {
            return file.toAbsolutePath().toString();
        }

        @Override
        public CompressionMode getCompressionMode() {
            return CompressionMode.NONE;
        }

        @Override
        public void setParent(FileAppender<?> appender) {}

        @Override
        public void start() {}

        @Override
        public void stop() {}

        @Override
        public boolean isStarted() {
            return true;
        }
    }
}
