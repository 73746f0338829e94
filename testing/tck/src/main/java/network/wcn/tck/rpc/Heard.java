package network.wcn.tck.rpc;

/**
 * The former name of {@link RecordedOutcome}.
 *
 * @deprecated use {@link RecordedOutcome}
 */
@Deprecated
public final class Heard extends RecordedOutcome {}
