package network.wcn.gateway.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.client.OperationException;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.NotLoadedException;
import network.wcn.domain.draft.ScoredMember;
import network.wcn.domain.draft.SortedSetDraft;
import network.wcn.domain.draft.SortedSetDraft.Ranks;
import network.wcn.domain.draft.TtlTooLongException;
import network.wcn.domain.draft.Wanted;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.request.Unsupported;
import network.wcn.gateway.resp.Numbers;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.Store;

/**
 * The commands of sorted sets, which translate between Redis and a {@link SortedSetDraft}. Each is
 * one atomic step. Outside a script or transaction, one that names or removes too many members for
 * that is split.
 */
final class SortedSetCommands {
  /** What every command reads, besides the members that it names. */
  static final Wanted PAGES = SortedSetDraft.wanted(List.of());

  /** How many members each step removes from a range that is too large for one. */
  private static final int PART_MEMBERS = 256;

  /**
   * A range by its members at one moment. Its ranks would select other members once any are
   * removed, by this command or by another.
   */
  private record Extent(ScoredMember first, ScoredMember last, long count) {
    static Optional<Extent> of(SortedSetDraft set, Ranks ranks) {
      List<List<ScoredMember>> ends =
          NotLoadedException.mapAll(List.of(ranks.first(1), ranks.last(1)), set::range);
      return ranks.count() == 0
          ? Optional.empty()
          : Optional.of(
              new Extent(ends.getFirst().getFirst(), ends.getLast().getFirst(), ranks.count()));
    }

    Ranks ranksIn(SortedSetDraft set) {
      return set.between(
          member -> member.compareTo(first) < 0, member -> member.compareTo(last) <= 0);
    }
  }

  private SortedSetCommands() {}

  static Reply zadd(Store store, Arguments arguments) {
    AddOptions options = AddOptions.read(arguments);
    return inParts(
        store,
        options.members(),
        part ->
            update(
                store,
                arguments,
                part.stream().map(ScoredMember::member).toList(),
                (_, set) -> add(set, options, part)));
  }

  private static Reply add(SortedSetDraft set, AddOptions options, List<ScoredMember> members) {
    Map<Bytes, ScoredMember> added = new LinkedHashMap<>();
    long count = 0;
    for (ScoredMember given : members) {
      Bytes member = given.member();
      Optional<Double> old =
          Optional.ofNullable(added.get(member))
              .map(ScoredMember::score)
              .or(() -> set.score(member));
      Optional<Double> next = options.scoreAfter(old, given.score());
      if (next.isPresent()) {
        added.put(member, new ScoredMember(member, next.get()));
        count += options.counts(old, next.get()) ? 1 : 0;
      }
    }
    set.addAll(added.values());
    return options.increments()
        ? scoreOrNil(added.values().stream().map(ScoredMember::score).findAny())
        : Reply.of(count);
  }

  static Reply zrem(Store store, Arguments arguments) {
    return inParts(
        store,
        arguments.from(2),
        part -> update(store, arguments, part, (_, set) -> Reply.of(set.removeAll(part))));
  }

  static Reply zscore(Store store, Arguments arguments) {
    return read(
        store, arguments, arguments.from(2), (_, set) -> scoreOrNil(set.score(arguments.at(2))));
  }

  static Reply zmscore(Store store, Arguments arguments) {
    return new Reply.Array(scoresOf(store, arguments, arguments.from(2)));
  }

  private static List<Reply> scoresOf(Store store, Arguments arguments, List<Bytes> members) {
    try {
      return read(
          store,
          arguments,
          members,
          (_, set) -> members.stream().map(member -> scoreOrNil(set.score(member))).toList());
    } catch (KeyTooLargeException e) {
      return halves(store, members, e).stream()
          .flatMap(half -> scoresOf(store, arguments, half).stream())
          .toList();
    }
  }

  static Reply zcard(Store store, Arguments arguments) {
    return read(store, arguments, List.of(), (_, set) -> Reply.of(set.size()));
  }

  /** Runs {@code ZRANK} or {@code ZREVRANK}. */
  static Reply zrank(Store store, Arguments arguments) {
    boolean hasScore = arguments.count() > 3;
    if (arguments.count() > 4) {
      throw ErrorReplyException.argumentCount(arguments.name());
    }
    if (hasScore && !arguments.option(3).equals("withscore")) {
      throw ErrorReplyException.syntax();
    }
    Bytes member = arguments.at(2);
    return read(
        store,
        arguments,
        List.of(member),
        (_, set) -> {
          OptionalLong found = set.rank(member);
          if (found.isEmpty()) {
            return hasScore ? Reply.Nil.OF_ARRAY : Reply.Nil.INSTANCE;
          }
          boolean isReverse = arguments.name().equals("zrevrank");
          Reply rank = Reply.of(isReverse ? set.size() - 1 - found.getAsLong() : found.getAsLong());
          return hasScore ? Reply.array(rank, scoreOrNil(set.score(member))) : rank;
        });
  }

  static Command.Handler count(RangeQuery.By by) {
    return (store, arguments) -> {
      RangeQuery query = RangeQuery.read(arguments, by);
      return read(
          store, arguments, List.of(), (_, set) -> Reply.of(query.ranks().apply(set).count()));
    };
  }

  static Command.Handler range(RangeQuery.By by) {
    return (store, arguments) -> {
      RangeQuery query = RangeQuery.read(arguments, by);
      return read(
          store,
          arguments,
          List.of(),
          (step, set) -> {
            List<ScoredMember> found = set.range(query.ranks().apply(set));
            return replyOf(step, query.isReverse() ? found.reversed() : found, query.hasScores());
          });
    };
  }

  /** Runs {@code ZPOPMIN} or {@code ZPOPMAX}. */
  static Reply zpop(Store store, Arguments arguments) {
    long count = SetCommands.popCount(arguments);
    boolean isMax = arguments.name().equals("zpopmax");
    return update(
        store,
        arguments,
        List.of(),
        (step, set) -> {
          Ranks ranks = isMax ? set.all().last(count) : set.all().first(count);
          List<ScoredMember> popped = set.range(ranks);
          List<Reply> words =
              wordsOf(step, isMax ? popped.reversed() : popped, /* hasScores= */ true);
          set.removeRange(ranks);
          return arguments.count() == 2 ? new Reply.Array(words) : new Reply.Tuples(words);
        });
  }

  static Command.Handler removeRange(RangeQuery.By by) {
    return (store, arguments) -> {
      Function<SortedSetDraft, Ranks> ranks = RangeQuery.read(arguments, by).ranks();
      try {
        return Reply.of(remove(store, arguments, ranks));
      } catch (KeyTooLargeException e) {
        store.rethrowInStep(e);
        return Reply.of(
            read(store, arguments, List.of(), (_, set) -> Extent.of(set, ranks.apply(set)))
                .map(extent -> removeInParts(store, arguments, extent, by))
                .orElse(0L));
      }
    };
  }

  private static long remove(
      Store store, Arguments arguments, Function<SortedSetDraft, Ranks> ranks) {
    return update(store, arguments, List.of(), (_, set) -> set.removeRange(ranks.apply(set)));
  }

  private static long removeInParts(
      Store store, Arguments arguments, Extent extent, RangeQuery.By by) {
    // A range of scores or names also covers the members that are added to it meanwhile.
    long total = by == RangeQuery.By.RANK ? extent.count : Long.MAX_VALUE;
    long removed = 0;
    while (removed < total) {
      long wanted = Math.min(total - removed, PART_MEMBERS);
      Supplier<Long> part =
          () -> remove(store, arguments, set -> extent.ranksIn(set).first(wanted));
      long count = removed == 0 ? part.get() : afterFirstPart(part);
      removed += count;
      if (count < wanted) {
        break;
      }
    }
    return removed;
  }

  /** Runs a write that returns a count on all members, or else on each half of them. */
  private static <M> Reply inParts(Store store, List<M> members, Function<List<M>, Reply> write) {
    try {
      return write.apply(members);
    } catch (KeyTooLargeException e) {
      List<List<M>> halves = halves(store, members, e);
      Reply head = inParts(store, halves.getFirst(), write);
      Reply tail = afterFirstPart(() -> inParts(store, halves.getLast(), write));
      return Reply.of(((Reply.Int) head).value() + ((Reply.Int) tail).value());
    }
  }

  private static <M> List<List<M>> halves(Store store, List<M> all, KeyTooLargeException cause) {
    if (store.isInStep() || all.size() == 1) {
      throw cause;
    }
    return List.of(all.subList(0, all.size() / 2), all.subList(all.size() / 2, all.size()));
  }

  private static <T> T afterFirstPart(Supplier<T> write) {
    try {
      return write.get();
    } catch (ErrorReplyException | KeyTooLargeException | OperationException e) {
      throw ErrorReplyException.ofPartialWrite(e);
    }
  }

  /** Runs {@code steps} on a snapshot of the command's set, which includes these members. */
  static <T> T read(
      Store store,
      Arguments arguments,
      List<Bytes> members,
      BiFunction<Store, SortedSetDraft, T> steps) {
    return store.read(
        arguments.key(),
        SortedSetDraft.wanted(members),
        step -> steps.apply(step, step.sortedSet(arguments)));
  }

  private static <T> T update(
      Store store,
      Arguments arguments,
      List<Bytes> members,
      BiFunction<Store, SortedSetDraft, T> steps) {
    try {
      return store.update(
          arguments.key(),
          SortedSetDraft.wanted(members),
          step -> steps.apply(step, step.sortedSet(arguments)));
    } catch (TtlTooLongException e) {
      // The set has no TTL, and the network has since got a maximum.
      throw Unsupported.NETWORK.refusalSaying(String.valueOf(e.getMessage()));
    }
  }

  private static Reply replyOf(Store store, List<ScoredMember> members, boolean hasScores) {
    List<Reply> words = wordsOf(store, members, hasScores);
    return hasScores ? new Reply.Tuples(words) : new Reply.Array(words);
  }

  static List<Reply> wordsOf(Store store, List<ScoredMember> members, boolean hasScores) {
    List<Reply> words = new ArrayList<>();
    for (ScoredMember each : members) {
      words.add(store.reply(each.member()));
      if (hasScores) {
        words.add(scoreOrNil(Optional.of(each.score())));
      }
    }
    return words;
  }

  private static Reply scoreOrNil(Optional<Double> score) {
    return score
        .<Reply>map(number -> new Reply.Decimal(Numbers.toExactText(number)))
        .orElse(Reply.Nil.INSTANCE);
  }
}
