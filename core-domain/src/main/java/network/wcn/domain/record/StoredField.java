package network.wcn.domain.record;

import network.wcn.domain.Bytes;

/** A field of a map, with the header of its record. */
public record StoredField(Bytes name, RecordHeader header) {}
