/**
 * Runs Lua scripts in a sandbox. Begin with {@code Script}.
 *
 * <p>LuaJ compiles and interprets them. None of its libraries is loaded: they reach files and Java
 * classes, cannot be interrupted, and differ from Lua 5.1 in patterns and number formats. The
 * libraries here are immutable, are shared by all runs, and charge the current run's {@code Meter}.
 */
@NullMarked
package network.wcn.gateway.lua;

import org.jspecify.annotations.NullMarked;
