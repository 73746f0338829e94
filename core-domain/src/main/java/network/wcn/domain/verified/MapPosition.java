package network.wcn.domain.verified;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.FieldOrder;

/** How far a map was read: not at all, up to and including a field, or to its end. */
record MapPosition(Part part, Bytes field) implements Comparable<MapPosition> {
  static final MapPosition START = new MapPosition(Part.START, Bytes.empty());
  static final MapPosition END = new MapPosition(Part.END, Bytes.empty());

  enum Part {
    START,
    FIELD,
    END
  }

  static MapPosition at(Bytes field) {
    return new MapPosition(Part.FIELD, field);
  }

  /** Returns the cursor of the page that follows. */
  Optional<Bytes> cursor() {
    return part == Part.FIELD ? Optional.of(field) : Optional.empty();
  }

  boolean isAfter(MapPosition other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(MapPosition other) {
    int order = part.compareTo(other.part);
    return order == 0 ? FieldOrder.INSTANCE.compare(field, other.field) : order;
  }
}
