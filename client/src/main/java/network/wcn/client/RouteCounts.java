package network.wcn.client;

/**
 * Counts how a client's operations were routed since it connected.
 *
 * @param direct operations that the client has completed by calling the replicas itself
 * @param fallback operations that started as direct calls and fell back to a coordinator
 * @param coordinator operations that it sent straight to a coordinator
 * @param forwardedCalls calls to replicas that it could not reach, and sent through another node
 * @see WcnClientBuilder#directCalls
 */
public record RouteCounts(long direct, long fallback, long coordinator, long forwardedCalls) {}
