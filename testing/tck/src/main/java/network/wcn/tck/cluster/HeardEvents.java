package network.wcn.tck.cluster;

/**
 * The former name of {@link RecordedEvents}.
 *
 * @deprecated use {@link RecordedEvents}
 */
@Deprecated
public final class HeardEvents extends RecordedEvents {}
