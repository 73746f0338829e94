package network.wcn.app.base.command;

/**
 * A command right below {@code wcn}, such as {@code wcn db}, that another module than {@code
 * apps/cli} adds.
 *
 * <p>The class is public, has a public constructor without parameters and picocli's {@code Command}
 * annotation with its name. Its module lists it in {@code
 * META-INF/services/network.wcn.app.base.command.TopLevelCommand}. It is instantiated only when it
 * is called, or for the help.
 */
public interface TopLevelCommand {}
