package network.wcn.cli.incentive;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.rewards.DelegationSummary;
import network.wcn.app.rewards.OpenNetworkSummary;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.open.Backing;
import network.wcn.domain.open.Exit;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.port.incentive.OpenNetworkReader;

/**
 * Previews what changes in the next epoch if a token holder starts or stops backing (delegating its
 * stake weight to) an operator's owner. The constructor reads all data from the chain.
 */
final class BackingPreview {
  private final OpenNetworkReader network;
  private final Roster roster;
  private final OperatorId holder;
  private final Epoch firstEpoch;
  private final BigInteger weight;
  private final RewardParameters parameters;
  private final Optional<OperatorId> previouslyBacked;
  private final List<String> lines = new ArrayList<>();
  private final JsonObject json = new JsonObject();

  /**
   * Computes the preview.
   *
   * @param owner the owner to back, or the zero address to back nobody
   * @throws CommandException if the holder cannot back that owner
   */
  BackingPreview(IncentiveSession session, OperatorId owner) {
    network = session.openNetwork();
    roster = network.roster();
    holder = session.account();
    firstEpoch = Epoch.at(roster.now()).plus(1);
    weight = session.staking().weightAt(holder, firstEpoch.start());
    parameters = session.performance().parameters(firstEpoch);
    previouslyBacked = network.backed(holder, firstEpoch);
    json.put("from_epoch", firstEpoch.number()).put("weight_wei", weight.toString());
    if (owner.equals(previouslyBacked.orElse(OperatorId.ZERO))) {
      return;
    }
    if (owner.isZero()) {
      lines.add(
          "Ends the backing of %s %s. Your rewards from earlier epochs stay yours."
              .formatted(
                  describeOwner(previouslyBacked.orElseThrow()),
                  DelegationText.fromEpoch(firstEpoch)));
    } else {
      describeBacking(owner);
    }
    ownedBy(previouslyBacked.orElse(holder)).ifPresent(this::describeLoss);
  }

  private void describeBacking(OperatorId owner) {
    if (owner.equals(holder)) {
      throw new CommandException(
          "you cannot back yourself: your weight counts for you unless you back another."
              + " wcn operator delegation end returns it to you");
    }
    DelegationSummary ownerSummary = DelegationSummary.read(network, owner, roster.now());
    Transactions.failIfRefused(ownerSummary.next().refusal(owner, holder, weight));
    List<Backing.Backer> backers = new ArrayList<>(ownerSummary.next().backers());
    Optional<Backing.Backer> displaced = ownerSummary.next().toReplace();
    displaced.ifPresent(backers::remove);
    backers.add(new Backing.Backer(holder, weight));
    Backing after =
        new Backing(ownerSummary.next().ownWeight(), ownerSummary.next().commissionBps(), backers);
    boolean isEnough = parameters.isEnoughStake(after.weight());
    BigInteger fullScorePart =
        isEnough ? after.partOf(holder, parameters.maxReward()) : BigInteger.ZERO;
    lines.add(
        "Backs %s %s, with all your weight of %s."
            .formatted(
                describeOwner(owner),
                DelegationText.fromEpoch(firstEpoch),
                Tokens.rounded(weight)));
    lines.add("No tokens move. Your votes and staking rewards stay yours.");
    lines.add("Its weight is then " + DelegationText.weight(after) + ".");
    lines.add("Its commission is " + DelegationText.commission(ownerSummary) + ".");
    lines.add(
        isEnough
            ? "Of a reward of %s WCT for the full score you would get %s WCT."
                .formatted(Tokens.rounded(parameters.maxReward()), Tokens.rounded(fullScorePart))
            : "WARNING: That weight is below " + minimum() + ", and earns nothing.");
    whyNothingIsEarned(owner).ifPresent(lines::add);
    displaced.ifPresent(lightest ->
        lines.add(
            "You take the place of %s, which has the lowest weight of its %d backers."
                .formatted(lightest.account(), Backing.MAX_BACKERS)));
    json.put("owner", owner)
        .put("full_score_part_wei", fullScorePart.toString())
        .put("displaces", displaced.map(Backing.Backer::account));
  }

  private Optional<String> whyNothingIsEarned(OperatorId owner) {
    Optional<Standing> member = ownedBy(owner).filter(operator -> !operator.isCandidate());
    return member.isEmpty()
        ? Optional.of("It is not a member: it earns only from the epoch after it has become one.")
        : member
            .map(operator -> OpenNetworkSummary.exit(roster, operator))
            .filter(exit -> exit != Exit.NONE)
            .map(exit -> "WARNING: It has to leave, since " + exit.reason() + ".");
  }

  private void describeLoss(Standing affected) {
    BigInteger remainingWeight =
        network.backing(affected.owner(), firstEpoch.start()).weight().subtract(weight);
    String subject = affected.owner().equals(holder) ? "Your own operator " : "Operator ";
    lines.add(
        "%s%s loses your weight, and keeps %s."
            .formatted(subject, affected.address(), Tokens.rounded(remainingWeight)));
    boolean isEnough = parameters.isEnoughStake(remainingWeight);
    if (!isEnough) {
      lines.add("WARNING: That is below " + minimum() + ": it earns nothing, and has to leave.");
    }
    json.put(
        "loses_weight",
        new JsonObject()
            .put("operator", affected.address())
            .put("weight_left_wei", remainingWeight.toString())
            .put("below_minimum", !isEnough));
  }

  private String minimum() {
    return "the minimum of " + Tokens.rounded(parameters.minStakeWeight());
  }

  private Optional<Standing> ownedBy(OperatorId owner) {
    return roster.everyone().stream().filter(each -> each.owner().equals(owner)).findFirst();
  }

  private String describeOwner(OperatorId owner) {
    return owner
        + ownedBy(owner).map(operator -> " (the owner of " + operator.address() + ")").orElse("");
  }

  boolean isUnchanged() {
    return lines.isEmpty();
  }

  String text() {
    return String.join("\n", lines);
  }

  JsonObject json() {
    return json;
  }
}
