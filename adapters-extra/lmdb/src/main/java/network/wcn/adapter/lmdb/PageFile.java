package network.wcn.adapter.lmdb;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.BitSet;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Reads the pages of a damaged LMDB file without LMDB, which could crash on them. Whatever cannot
 * be read, because of a wrong number or a bad sector, causes an {@link IndexOutOfBoundsException}.
 *
 * @see TreePage
 */
final class PageFile {
  /** The number of meta pages at the start of the file. */
  static final int META_PAGE_COUNT = 2;

  private static final int MIN_PAGE_BYTES = 4 << 10;
  private static final int MAX_PAGE_BYTES = 64 << 10;
  private static final int MAX_VALUE_BYTES = 128 << 20;
  private static final int KIND_AT = 10;
  private static final int OVERFLOW_COUNT_AT = 12;
  private static final int SAMPLED_PAGES = 64;

  private final RandomAccessFile file;
  private final long sizeBytes;
  private int pageBytes = MIN_PAGE_BYTES;

  /**
   * Detects the page size. The meta pages may be damaged, so this picks the size at which pages
   * begin with their own page numbers.
   */
  PageFile(RandomAccessFile file) throws IOException {
    this.file = file;
    sizeBytes = file.length();
    while (pageBytes < MAX_PAGE_BYTES
        && IntStream.range(1, SAMPLED_PAGES).allMatch(page -> kind(page) == 0)) {
      pageBytes *= 2;
    }
  }

  int count() {
    return Math.toIntExact(sizeBytes / pageBytes);
  }

  MemorySegment page(long number) {
    return read(Objects.checkIndex(number, (long) count()) * pageBytes, pageBytes);
  }

  /** Returns a page's kind, or 0 if it is unreadable or its header has the wrong page number. */
  int kind(long number) {
    try {
      MemorySegment page = page(number);
      return longAt(page, 0) == number ? page.get(ValueLayout.JAVA_SHORT_UNALIGNED, KIND_AT) : 0;
    } catch (IndexOutOfBoundsException _) {
      return 0;
    }
  }

  /** Returns how many pages belong to this one: more than one if it begins a large value. */
  int span(int number) {
    return kind(number) == DataFileCheck.OVERFLOW
        ? Math.clamp(
            page(number).get(ValueLayout.JAVA_INT_UNALIGNED, OVERFLOW_COUNT_AT),
            1,
            count() - number)
        : 1;
  }

  MemorySegment value(TreePage leaf, int index) {
    MemorySegment value = leaf.value(index);
    return (leaf.flags(index) & TreePage.IS_OVERFLOW) == 0
        ? value
        : read(longAt(value, 0) * pageBytes + TreePage.HEADER_BYTES, leaf.valueBytes(index));
  }

  /**
   * Visits the leaves of a tree that can be reached.
   *
   * @param tree the tree's descriptor
   * @param visited pages to skip; those that are visited are added
   * @return whether every page could be read
   */
  boolean walk(MemorySegment tree, BitSet visited, IntConsumer leaves) {
    long root = longAt(tree, DataFileCheck.TREE_BYTES - Long.BYTES);
    return root == DataFileCheck.NO_PAGE || walk(root, visited, leaves);
  }

  private boolean walk(long number, BitSet visited, IntConsumer leaves) {
    try {
      TreePage page = new TreePage(page(number), /* isLeaf= */ false, /* areKeysNumbers= */ false);
      if (number < META_PAGE_COUNT || visited.get((int) number)) {
        return false;
      }
      visited.set((int) number);
      int kind = kind(number);
      if (kind != DataFileCheck.BRANCH) {
        leaves.accept((int) number); // It may be a leaf with a damaged header.
        return kind == DataFileCheck.LEAF;
      }
      boolean isWhole = true;
      for (int i = 0; i < page.count(); i++) {
        isWhole &= walk(page.child(i), visited, leaves);
      }
      return isWhole && page.isFilled();
    } catch (IndexOutOfBoundsException _) {
      return false;
    }
  }

  static long longAt(MemorySegment bytes, long offset) {
    return bytes.get(ValueLayout.JAVA_LONG_UNALIGNED, offset);
  }

  private MemorySegment read(long offset, long size) {
    Objects.checkFromIndexSize(offset, size, sizeBytes);
    byte[] bytes = new byte[(int) Objects.checkIndex(size, (long) MAX_VALUE_BYTES)];
    try {
      file.seek(offset);
      file.readFully(bytes);
    } catch (IOException e) {
      throw (IndexOutOfBoundsException) new IndexOutOfBoundsException(offset).initCause(e);
    }
    return MemorySegment.ofArray(bytes);
  }
}
