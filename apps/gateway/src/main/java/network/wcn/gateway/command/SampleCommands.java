package network.wcn.gateway.command;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.NotLoadedException;
import network.wcn.domain.draft.ScoredMember;
import network.wcn.domain.draft.SortedSetDraft;
import network.wcn.domain.draft.Wanted;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.request.Unsupported;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.HashContent;
import network.wcn.gateway.store.KeyType;
import network.wcn.gateway.store.Store;
import network.wcn.gateway.store.StoredHash;

/** The commands that return random members or fields, each with the same probability. */
final class SampleCommands {
  /** A negative count can ask for a reply of any size, even from a small key. */
  private static final int MAX_COUNT = 100_000;

  /**
   * The words after the key.
   *
   * @param repeats whether an element may be chosen several times
   * @param isList whether a count was given, so that the reply is a list
   */
  private record Request(long count, boolean repeats, boolean isList, boolean hasValues) {
    /** {@code option} asks for values; it is empty if the command has none. */
    static Request read(Arguments arguments, String option) {
      if (option.isEmpty() && arguments.count() > 3) {
        throw ErrorReplyException.syntax();
      }
      long count = arguments.count() == 2 ? 1 : arguments.integer(2);
      if (count == Long.MIN_VALUE) {
        throw new ErrorReplyException(
            "ERR value is out of range, value must between %d and %d"
                .formatted(-Long.MAX_VALUE, Long.MAX_VALUE));
      }
      boolean hasValues = arguments.count() > 3;
      if (arguments.count() > 4 || (hasValues && !arguments.option(3).equals(option))) {
        throw ErrorReplyException.syntax();
      }
      if (hasValues && Math.abs(count) > Long.MAX_VALUE / 2) {
        throw new ErrorReplyException("ERR value is out of range");
      }
      return new Request(Math.abs(count), count < 0, arguments.count() > 2, hasValues);
    }

    /** Returns random positions below {@code size}. */
    List<Long> draw(long size, RandomGenerator random) {
      long drawn = repeats && size > 0 ? count : Math.min(count, size);
      if (drawn > MAX_COUNT) {
        throw Unsupported.KEY_SIZE.refusalSaying(
            "a sample of more than " + MAX_COUNT + " elements is not supported");
      }
      if (repeats) {
        return LongStream.range(0, drawn).mapToObj(_ -> random.nextLong(size)).toList();
      }
      // Floyd's algorithm.
      Set<Long> positions = new LinkedHashSet<>();
      for (long last = size - drawn; last < size; last++) {
        if (!positions.add(random.nextLong(last + 1))) {
          positions.add(last);
        }
      }
      List<Long> shuffled = new ArrayList<>(positions);
      Collections.shuffle(shuffled, random);
      return List.copyOf(shuffled);
    }

    /** Returns the reply that has these elements, each followed by its value if that is wanted. */
    Reply replyOf(List<Reply> words) {
      if (!isList) {
        return words.stream().findFirst().orElse(Reply.Nil.INSTANCE);
      }
      return hasValues ? new Reply.Tuples(words) : new Reply.Array(words);
    }
  }

  /** Keeps a uniform sample of the elements that it is offered (Vitter's algorithm R). */
  private static final class Reservoir {
    private final Store store;
    private final RandomGenerator random;
    private final Request request;
    private final List<List<Bytes>> kept = new ArrayList<>();
    private long offeredCount;

    Reservoir(Store store, Request request) {
      this.store = store;
      this.random = store.random();
      this.request = request;
    }

    void offer(List<Bytes> element) {
      long index = random.nextLong(++offeredCount);
      if (kept.size() < Math.min(request.count, MAX_COUNT)) {
        store.reserve(element.stream().mapToLong(Bytes::size).sum());
        kept.add(element);
      } else if (index < kept.size()) {
        kept.set((int) index, element);
      }
    }

    /** Lets each distinct position among all elements stand for another of the kept ones. */
    Reply reply() {
      Collections.shuffle(kept, random);
      Map<Long, List<Bytes>> chosen = new HashMap<>();
      return request.replyOf(
          request.draw(offeredCount, random).stream()
              .flatMap(
                  position -> chosen.computeIfAbsent(position, _ -> kept.removeLast()).stream())
              .map(store::reply)
              .toList());
    }
  }

  private SampleCommands() {}

  static Reply srandmember(Store store, Arguments arguments) {
    return sample(KeyType.SET, Request.read(arguments, /* option= */ "")).run(store, arguments);
  }

  static Reply hrandfield(Store store, Arguments arguments) {
    return HashCommands.checkedOnMiss(sample(KeyType.HASH, Request.read(arguments, "withvalues")))
        .run(store, arguments);
  }

  private static Command.Handler sample(KeyType type, Request request) {
    return AtomicCommands.ofContent(
        type,
        request.hasValues ? Wanted.WHOLE_MAP.and(Wanted.VALUES) : Wanted.WHOLE_MAP,
        (store, content) -> sample(store, content, request));
  }

  private static Reply sample(Store store, HashContent content, Request request) {
    Reservoir reservoir = new Reservoir(store, request);
    if (request.count == 1 && content instanceof StoredHash large) {
      large
          .randomField(store.random())
          .map(field ->
              request.hasValues
                  ? List.of(field.field(), field.record().value())
                  : List.of(field.field()))
          .ifPresent(reservoir::offer);
    } else if (request.hasValues) {
      content.forEach((name, value) -> reservoir.offer(List.of(name, value)));
    } else {
      content.forEachName(name -> reservoir.offer(List.of(name)));
    }
    return reservoir.reply();
  }

  static Reply zrandmember(Store store, Arguments arguments) {
    Request request = Request.read(arguments, "withscores");
    return SortedSetCommands.read(
        store,
        arguments,
        List.of(),
        (step, set) -> {
          List<ScoredMember> chosen =
              NotLoadedException.mapAll(
                  request.draw(set.size(), step.random()),
                  rank -> set.range(new SortedSetDraft.Ranks(rank, rank + 1)).getFirst());
          return request.replyOf(SortedSetCommands.wordsOf(step, chosen, request.hasValues));
        });
  }
}
