package network.wcn.adapter.evm.incentive;

import com.esaulpaugh.headlong.abi.Tuple;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.adapter.evm.EvmClusterContract;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.NetworkKey;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.ProposalId;
import network.wcn.domain.incentive.VotingRules;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.open.Backing;
import network.wcn.domain.open.Exit;
import network.wcn.domain.open.Holders;
import network.wcn.domain.open.Progress;
import network.wcn.domain.open.Proposal;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.port.incentive.OpenNetworkReader;
import network.wcn.port.incentive.PerformanceReader;

/**
 * Reads the admission, delegation and governor contracts of an open network, and converts their ABI
 * tuples to domain types.
 */
final class EvmOpenNetworkReader implements OpenNetworkReader {
  /**
   * The page size for reading each operator's {@link Standing}. Keeps a call within the providers'
   * gas limit.
   */
  private static final int STANDINGS_PER_CALL = 16;

  private static final String STATE_ABI_TYPE =
      "(" + OpenCallAbi.ADMISSION_RULES + ",(uint256,uint256,uint256,uint256,uint16),address[])";
  private static final String STANDINGS_ABI_TYPE =
      "((uint256,address,uint256,bool,uint16,uint8,uint256,uint256,address[],bytes)[])";

  private final EvmConnection chain;
  private final CallAbi calls;
  private final ContractReader admission;
  private final ContractReader delegation;
  private final EvmProposals governor;

  EvmOpenNetworkReader(EvmConnection chain, CallAbi calls) {
    this.chain = chain;
    this.calls = calls;
    this.admission = reader(IncentiveContract.ADMISSION);
    this.delegation = reader(IncentiveContract.DELEGATION);
    this.governor = new EvmProposals(reader(IncentiveContract.GOVERNOR), new CallDecoder(calls));
  }

  private ContractReader reader(IncentiveContract contract) {
    return new ContractReader(chain, calls.address(contract));
  }

  @Override
  public OperatorId cluster() {
    return admission.readAddress("cluster()");
  }

  @Override
  public Roster roster() {
    long now = chain.head().timeSeconds();
    ContractView view = EvmClusterContract.viewAt(chain, cluster());
    Tuple state = admission.read(STATE_ABI_TYPE, answer -> answer, "getState()");
    Tuple progress = state.get(1);
    List<OperatorId> candidateQueue = Abi.accounts(state, 2);
    List<OperatorEntry> members =
        view.operatorSlots().stream()
            .flatMap(Optional::stream)
            .filter(listed -> !candidateQueue.contains(listed.id()))
            .toList();
    PerformanceReader performance = new EvmPerformanceReader(chain, calls);
    return new Roster(
        now,
        view,
        OpenCallAbi.admissionRules(state.get(0)),
        new Progress(
            Abi.number(progress, 0),
            Abi.number(progress, 1),
            Abi.number(progress, 2),
            new Epoch(Abi.number(progress, 3)),
            progress.<Integer>get(4)),
        standings(members),
        standings(candidateQueue.stream().map(id -> new OperatorEntry(id, Bytes.empty())).toList())
            .stream()
            .filter(Standing::isCandidate)
            .toList(),
        performance.parameters(Epoch.at(now)).minStakeWeight(),
        new EvmPenaltyReader(chain, reader(IncentiveContract.PERFORMANCE_MANAGER)).quorum(),
        admission.readBoolean("paused()"));
  }

  @Override
  public Holders holders(Roster roster) {
    Tuple state = admission.read("(uint256,bool)", answer -> answer, "getHolders()");
    BigInteger unprovenSlots = state.get(0);
    Set<OperatorId> unproven = new HashSet<>();
    Map<OperatorId, Long> exitSince = new HashMap<>();
    for (Standing member : roster.members()) {
      OperatorId address = member.address();
      if (roster.cluster().slotOf(address).stream().anyMatch(unprovenSlots::testBit)) {
        unproven.add(address);
      }
      if (member.exit() != Exit.NONE && !member.exit().isFinal()) {
        exitSince.put(address, admission.readLong("exitSince(address)", address));
      }
    }
    return new Holders(unproven, state.<Boolean>get(1), exitSince);
  }

  private List<Standing> standings(List<OperatorEntry> operators) {
    return operators.stream()
        .gather(Gatherers.windowFixed(STANDINGS_PER_CALL))
        .flatMap(page ->
            admission
                .read(
                    STANDINGS_ABI_TYPE,
                    answer -> standings(page, answer.get(0)),
                    "standingsOf(address[])",
                    (Object) Abi.addresses(page.stream().map(OperatorEntry::id).toList()))
                .stream())
        .toList();
  }

  private static List<Standing> standings(List<OperatorEntry> operators, Tuple[] tuples) {
    return IntStream.range(0, tuples.length)
        .mapToObj(i -> standing(operators.get(i), tuples[i]))
        .toList();
  }

  private static Standing standing(OperatorEntry listed, Tuple tuple) {
    Bytes applicationData = Bytes.wrap(tuple.get(9));
    return new Standing(
        applicationData.isEmpty() ? listed : new OperatorEntry(listed.id(), applicationData),
        Abi.number(tuple, 0),
        Abi.account(tuple, 1),
        tuple.get(2),
        tuple.<Boolean>get(3),
        tuple.<Integer>get(4),
        Abi.constant(Exit.class, tuple, 5),
        Abi.number(tuple, 6),
        Abi.number(tuple, 7),
        Abi.accounts(tuple, 8));
  }

  @Override
  public Backing backing(OperatorId owner, long time) {
    return delegation.read(
        "((uint256,bool,uint16,(address,uint256)[]))",
        answer -> backing(answer.get(0)),
        "backingAt(address,uint256)",
        owner,
        Abi.big(time));
  }

  private static Backing backing(Tuple backing) {
    return new Backing(
        backing.get(0),
        backing.<Boolean>get(1) ? OptionalInt.of(backing.<Integer>get(2)) : OptionalInt.empty(),
        Stream.of(backing.<Tuple[]>get(3))
            .map(backer -> new Backing.Backer(Abi.account(backer, 0), backer.get(1)))
            .toList());
  }

  @Override
  public Optional<OperatorId> backed(OperatorId holder, Epoch epoch) {
    return Optional.of(delegation.readAddress("backedIn(address,uint48)", holder, epoch.number()))
        .filter(owner -> !owner.isZero());
  }

  @Override
  public Optional<OperatorId> awaited(OperatorId holder) {
    return Optional.of(delegation.readAddress("awaitedBy(address)", holder))
        .filter(owner -> !owner.isZero());
  }

  @Override
  public Bytes consent(OperatorId owner, NetworkKey key, Bytes data, long validUntil) {
    Bytes application = Digests.application(owner, key, data, validUntil);
    return Digests.eip712Digest("WCN Admission", chain.chainId(), admission.address(), application);
  }

  @Override
  public VotingRules votingRules() {
    return governor.rules();
  }

  @Override
  public List<Proposal> proposals() {
    List<Proposal> all = new ArrayList<>();
    if (admission.supports("formerGovernor()")
        && !admission.readAddress("formerGovernor()").isZero()) {
      all.addAll(
          new EvmProposals(admission.follow("formerGovernor()"), new CallDecoder(calls))
              .allAsEnded());
    }
    all.addAll(governor.all());
    return all;
  }

  @Override
  public List<Proposal> openProposals() {
    return governor.open();
  }

  @Override
  public ProposalId idOf(OpenCall.Propose proposal) {
    return new OpenCallAbi(calls).idOf(proposal);
  }

  @Override
  public IncentiveCall decode(OpenCall.Other call) {
    return new CallDecoder(calls).decode(call);
  }
}
