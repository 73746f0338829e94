package network.wcn.gateway.command;

import java.util.zip.CRC32C;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.record.RecordVersion;

/**
 * What {@code WATCH} compares. For a string it includes a checksum of the value, because a write
 * that a TTL change has overtaken keeps the version.
 */
record KeyVersion(RecordVersion number, long checksum) {
  static KeyVersion ofString(RecordVersion version, Bytes value) {
    CRC32C checksum = new CRC32C();
    checksum.update(value.unsafeArray());
    return new KeyVersion(version, checksum.getValue());
  }

  /** Any write raises a field's version, and with it the sum, unless the names change too. */
  static KeyVersion ofMap(MapDraft map) {
    CRC32C names = new CRC32C();
    long sum = map.expiration().unixMillis();
    for (Bytes name : map.names()) {
      names.update(name.size());
      names.update(name.unsafeArray());
      sum += map.field(name).version().orElseThrow().micros();
    }
    return new KeyVersion(new RecordVersion(sum), names.getValue());
  }
}
