package network.wcn.domain.replication.index;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordReader;

/**
 * One visit of a map's fields. It offers the runs of the map's {@link FieldTree} to the visitor,
 * reads the other ranges from the store, and builds runs for those. An instance is used once.
 */
public final class IndexedWalk {
  final MapKey map;

  /** The fields that may have been written since the tree was taken. Only the index uses this. */
  final List<Bytes> written = new ArrayList<>(0);

  private final MapIndex.Sizes sizes;
  private FieldTree tree;

  IndexedWalk(MapKey map, FieldTree tree, MapIndex.Sizes sizes) {
    this.map = map;
    this.tree = tree;
    this.sizes = sizes;
  }

  /** Does what {@link RecordReader#visitMap} does, but may see concurrent writes in part. */
  public void run(RecordReader store, Optional<Bytes> after, RunVisitor visitor) {
    List<FieldTree> nodes = new Pass(store, after, visitor).walk(tree, Optional.empty());
    while (nodes.size() > 1) {
      nodes = FieldTree.parentsOf(nodes, sizes.fanout());
    }
    tree = nodes.getFirst();
  }

  FieldTree tree() {
    return tree;
  }

  private static boolean isBefore(Optional<Bytes> position, Optional<Bytes> other) {
    return other.isPresent()
        && (position.isEmpty() || FieldOrder.INSTANCE.compare(position.get(), other.get()) < 0);
  }

  private final class Pass {
    private final RecordReader store;
    private final Optional<Bytes> cursor;
    private final RunVisitor visitor;
    private boolean isStopped;

    Pass(RecordReader store, Optional<Bytes> cursor, RunVisitor visitor) {
      this.store = store;
      this.cursor = cursor;
      this.visitor = visitor;
    }

    /** Visits the range of a node, which begins after {@code from}, and returns its successors. */
    List<FieldTree> walk(FieldTree node, Optional<Bytes> from) {
      if (isStopped || (node.upTo().isPresent() && !isBefore(cursor, node.upTo()))) {
        return List.of(node);
      }
      Optional<FieldRun> run = node.run().filter(known -> known.covers(visitor.firstPeriod()));
      boolean isWhole = !isBefore(from, cursor);
      if (isWhole && run.isPresent() && visitor.skips(run.get())) {
        return List.of(node);
      }
      if (node.children().isEmpty()) {
        LeafRead read = new LeafRead(node, isWhole, /* buildsRuns= */ run.isEmpty());
        store.visitMap(map, isWhole ? from : cursor, read);
        return read.leaves();
      }
      List<FieldTree> children = new ArrayList<>();
      boolean isChanged = false;
      Optional<Bytes> childFrom = from;
      for (FieldTree child : node.children()) {
        List<FieldTree> successors = walk(child, childFrom);
        isChanged |= !successors.getFirst().isSameAs(child);
        children.addAll(successors);
        childFrom = child.upTo();
      }
      return isChanged ? FieldTree.parentsOf(children, sizes.fanout()) : List.of(node);
    }

    /** Reads the fields of one leaf, and cuts them into runs. */
    private final class LeafRead implements FieldVisitor {
      private final FieldTree leaf;
      private final boolean buildsRuns;
      private final List<FieldRun> runs = new ArrayList<>(0);
      private FieldRun open = new FieldRun(visitor.firstPeriod());

      /** The last name of the part that gets no run; empty if there is no such part. */
      private Optional<Bytes> unreadUpTo;

      /** Most maps are small, so a map without a tree gets no runs for its first fields. */
      private int rowsToIgnore;

      LeafRead(FieldTree leaf, boolean isWhole, boolean buildsRuns) {
        this.leaf = leaf;
        this.buildsRuns = buildsRuns;
        this.unreadUpTo = isWhole ? Optional.empty() : cursor;
        this.rowsToIgnore = leaf.isSameAs(FieldTree.UNREAD) ? sizes.smallMapRows() : 0;
      }

      @Override
      public boolean visit(Bytes field, RecordHeader header, int size, Supplier<Bytes> payload) {
        if (leaf.endsBefore(field)) {
          return false;
        }
        if (rowsToIgnore > 0) {
          rowsToIgnore--;
          unreadUpTo = Optional.of(field);
        } else if (buildsRuns) {
          open.add(field, header);
        }
        if (open.rowCount() == sizes.leafRows()) {
          runs.add(open);
          open = new FieldRun(visitor.firstPeriod());
        }
        isStopped = !visitor.visit(field, header, size, payload);
        return !isStopped;
      }

      /** Returns the leaves that replace this one. No new leaf gets less than a full run. */
      List<FieldTree> leaves() {
        boolean isReadWhole = !isStopped && unreadUpTo.isEmpty();
        if (!buildsRuns || (leaf.isSameAs(FieldTree.UNREAD) && runs.isEmpty())) {
          return List.of(leaf);
        }
        if (runs.isEmpty()) {
          return List.of(isReadWhole ? FieldTree.leaf(leaf.upTo(), Optional.of(open)) : leaf);
        }
        List<FieldTree> leaves = new ArrayList<>();
        unreadUpTo.ifPresent(last -> leaves.add(FieldTree.leaf(unreadUpTo, Optional.empty())));
        FieldRun lastRun = runs.removeLast();
        runs.forEach(run -> leaves.add(FieldTree.leaf(run.last(), Optional.of(run))));
        if (isStopped && !lastRun.last().equals(leaf.upTo())) {
          leaves.add(FieldTree.leaf(lastRun.last(), Optional.of(lastRun)));
          leaves.add(FieldTree.leaf(leaf.upTo(), Optional.empty()));
        } else {
          lastRun.addAll(open);
          leaves.add(FieldTree.leaf(leaf.upTo(), Optional.of(lastRun)));
        }
        return leaves;
      }
    }
  }
}
