package network.wcn.domain.membership;

import network.wcn.domain.keyspace.Keyspace;

/**
 * A running migration: operators copy the shards that a new keyspace gives them.
 *
 * @param id counts migrations, unsigned 64 bits
 * @param startedAt block time of its start, seconds since the Unix epoch
 * @param target the keyspace that becomes the primary one when everyone has copied
 * @param pulling the operators that still copy, at least one
 */
public record Migration(long id, long startedAt, Keyspace target, SlotMask pulling) {}
