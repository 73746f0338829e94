package network.wcn.app.base.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.GivenVariables;
import org.slf4j.LoggerFactory;

/**
 * Makes Logback write to standard error in the {@link LogFormat}, and keep the last lines as JSON
 * for support bundles. A command prints only warnings, as text. Logback finds this class by its
 * service file; it reads no XML.
 */
public final class LogConfigurator extends ContextAwareBase implements Configurator {
  private static final String CONSOLE = "console";

  @Override
  public ExecutionStatus configure(LoggerContext logback) {
    // Otherwise Logback prints its own status to standard output, among a command's results.
    logback.getStatusManager().add(new NopStatusListener());
    apply(logback, GivenVariables.ofProcess());
    attach(logback, linesTo(RecentLines.ofLog()::add));
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /** Registers the settings of the log in {@code in}, with warnings for invalid values. */
  public static void checkSettings(Environment in) {
    LogLevels.check(in);
    LogFormat.check(in);
  }

  /**
   * Keeps log lines out of the report if these arguments run {@code doctor}. Call it before any
   * logger is created.
   */
  public static void hideLogOfDoctor(String[] arguments) {
    if (List.of(arguments).contains("doctor")) {
      LogLevels.setCliMode(true);
    }
  }

  /** Makes the running process log as a server, with the level and format of these variables. */
  public static void useServerSettings(GivenVariables variables) {
    LogLevels.setCliMode(false);
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
      logback.getLoggerList().stream()
          .filter(logger -> !logger.getName().equals(Logger.ROOT_LOGGER_NAME))
          .forEach(logger -> logger.setLevel(null));
      apply(logback, variables);
    }
  }

  /**
   * Keeps records below the level of a warning off the terminal until {@link #showRoutineLines},
   * unless the user has chosen a level or the format is JSON. Support bundles still get them.
   */
  public static void hideRoutineLines(GivenVariables variables) {
    if (LogFormat.of(variables) == LogFormat.TEXT && !LogLevels.isChosen(variables)) {
      ThresholdFilter warnings = new ThresholdFilter();
      warnings.setLevel(Level.WARN.toString());
      warnings.start();
      console().ifPresent(console -> console.addFilter(warnings));
    }
  }

  public static void showRoutineLines() {
    console().ifPresent(Appender::clearAllFilters);
  }

  private static Optional<Appender<ILoggingEvent>> console() {
    return LoggerFactory.getILoggerFactory() instanceof LoggerContext logback
        ? Optional.ofNullable(logback.getLogger(Logger.ROOT_LOGGER_NAME).getAppender(CONSOLE))
        : Optional.empty();
  }

  private static void apply(LoggerContext logback, GivenVariables variables) {
    setLevels(logback, LogLevels.of(variables));
    Appender<ILoggingEvent> console =
        LogLevels.isCliMode(variables)
            ? new CommandWarnings(line -> System.err.println(line))
            : standardError(logback, LogFormat.of(variables));
    console.setName(CONSOLE);
    logback.getLogger(Logger.ROOT_LOGGER_NAME).detachAppender(CONSOLE);
    attach(logback, console);
  }

  static void setLevels(LoggerContext logback, LogLevels levels) {
    logback.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(level(levels.root()));
    levels
        .effectiveTargets()
        .forEach((name, level) -> logback.getLogger(name).setLevel(level(level)));
  }

  private static Level level(Optional<org.slf4j.event.Level> level) {
    return level.map(Level::convertAnSLF4JLevel).orElse(Level.OFF);
  }

  static void attach(LoggerContext logback, Appender<ILoggingEvent> appender) {
    appender.setContext(logback);
    appender.start();
    logback.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
  }

  private static Appender<ILoggingEvent> standardError(LoggerContext logback, LogFormat format) {
    LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
    encoder.setContext(logback);
    encoder.setCharset(StandardCharsets.UTF_8);
    encoder.setLayout(
        format == LogFormat.JSON ? new JsonLayout() : new TextLayout(ZoneId.systemDefault()));
    encoder.start();
    ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
    console.setTarget("System.err");
    console.setEncoder(encoder);
    return console;
  }

  static Appender<ILoggingEvent> linesTo(Consumer<String> sink) {
    JsonLayout layout = new JsonLayout();
    return new AppenderBase<>() {
      @Override
      protected void append(ILoggingEvent event) {
        sink.accept(layout.doLayout(event));
      }
    };
  }
}
