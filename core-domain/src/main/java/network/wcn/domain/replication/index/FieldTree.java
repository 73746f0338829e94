package network.wcn.domain.replication.index;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.FieldOrder;

/**
 * An immutable B-tree over the names of a map's fields. It stores no fields, only a {@link
 * FieldRun} for each range that has not been written to since it was read.
 *
 * <p>A node's range begins after that of its left neighbour.
 *
 * @param upTo the last name in the range; empty if the range reaches the map's end
 * @param run empty if the range has to be read again
 * @param children empty in a leaf
 * @param sizeBytes about how much memory the node and its descendants take
 */
record FieldTree(
    Optional<Bytes> upTo, Optional<FieldRun> run, List<FieldTree> children, long sizeBytes) {
  static final FieldTree UNREAD = leaf(Optional.empty(), Optional.empty());

  static FieldTree leaf(Optional<Bytes> upTo, Optional<FieldRun> run) {
    long nameBytes = upTo.map(Bytes::size).orElse(0);
    return new FieldTree(
        upTo, run, List.of(), run.map(FieldRun::sizeBytes).orElse(100 + nameBytes));
  }

  /** Returns the parent of some neighbours. It has a run if all of them have one. */
  static FieldTree over(List<FieldTree> children) {
    Optional<FieldRun> run = Optional.empty();
    if (children.stream().allMatch(child -> child.run.isPresent())) {
      FieldRun all = new FieldRun(/* firstPeriod= */ 0);
      children.forEach(child -> all.addAll(child.run.orElseThrow()));
      run = Optional.of(all);
    }
    return new FieldTree(
        children.getLast().upTo,
        run,
        List.copyOf(children),
        children.stream().mapToLong(FieldTree::sizeBytes).sum()
            + run.map(FieldRun::sizeBytes).orElse(0L));
  }

  /** Returns parents for {@code nodes}, each with less than twice {@code fanout} children. */
  static List<FieldTree> parentsOf(List<FieldTree> nodes, int fanout) {
    List<FieldTree> parents = new ArrayList<>();
    int from = 0;
    for (; nodes.size() - from >= 2 * fanout; from += fanout) {
      parents.add(over(nodes.subList(from, from + fanout)));
    }
    parents.add(over(nodes.subList(from, nodes.size())));
    return parents;
  }

  /** Returns whether {@code field} comes after this range. */
  boolean endsBefore(Bytes field) {
    return upTo.isPresent() && FieldOrder.INSTANCE.compare(upTo.get(), field) < 0;
  }

  /** Returns this tree without the runs that a write to {@code field} outdates. */
  FieldTree afterWrite(Bytes field) {
    if (children.isEmpty()) {
      return run.isEmpty() ? this : leaf(upTo, Optional.empty());
    }
    int index = 0;
    while (children.get(index).endsBefore(field)) {
      index++;
    }
    FieldTree child = children.get(index);
    FieldTree changed = child.afterWrite(field);
    if (changed.isSameAs(child)) {
      return this;
    }
    List<FieldTree> next = new ArrayList<>(children);
    next.set(index, changed);
    return over(next);
  }

  /** Compares by identity, which is enough because an unchanged node is never copied. */
  @SuppressWarnings("ReferenceEquality")
  boolean isSameAs(FieldTree other) {
    return this == other;
  }
}
