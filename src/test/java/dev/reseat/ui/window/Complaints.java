package dev.reseat.ui.window;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.slf4j.LoggerFactory;

/// Collects the toolkit's warnings about stylesheets: unknown names and invalid values.
final class Complaints {
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

    private Complaints() {}

    static Complaints listen() {
        // only the logging library itself reads the module with the appender's class
        ModuleLayer.boot()
                .findModule("ch.qos.logback.core")
                .ifPresent(Complaints.class.getModule()::addReads);
        Complaints complaints = new Complaints();
        complaints.logged.start();
        logger().addAppender(complaints.logged);
        return complaints;
    }

    private static Logger logger() {
        return (Logger) LoggerFactory.getLogger("javafx.css");
    }

    /// Stops listening and returns the warnings.
    List<String> end() {
        logger().detachAppender(logged);
        return logged.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
