package com.example.chain;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.LedgerOutcome;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.cluster.ContractRefusedException;

/** Replays the blocks on a {@link Ledger}, which has all the rules of the contract. */
final class FolderContract implements ClusterContract {
  private static final System.Logger LOG = System.getLogger(FolderContract.class.getName());
  private static final long POLL_MILLIS = 100;

  private final Blocks blocks;
  private final Optional<OperatorId> signer;
  private final ScheduledExecutorService poller =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private final List<ContractEvent> events = new ArrayList<>();
  private Optional<Ledger> ledger = Optional.empty();
  private int height;

  FolderContract(Blocks blocks, Optional<OperatorId> signer) {
    this.blocks = blocks;
    this.signer = signer;
  }

  private synchronized Ledger catchUp() {
    if (poller.isShutdown()) {
      throw new ChainException("the connection is closed");
    }
    for (var block = blocks.read(height); block.isPresent(); block = blocks.read(++height)) {
      switch (execute(new BlockText(block.get()))) {
        case LedgerOutcome.Changed changed -> {
          ledger = Optional.of(changed.next());
          events.add(changed.event());
        }
        case LedgerOutcome.OwnershipChanged changed -> ledger = Optional.of(changed.next());
        case LedgerOutcome.Refused refused ->
            throw new ChainException("block " + height + " breaks a rule: " + refused.refusal());
      }
    }
    return ledger.orElseThrow();
  }

  private LedgerOutcome execute(BlockText block) {
    try {
      if (ledger.isEmpty()) {
        return Ledger.initialize(block.genesis());
      }
      BlockText.Transaction made = block.transaction();
      return ledger.get().apply(made.caller(), made.call(), made.unixSeconds());
    } catch (IllegalArgumentException | NoSuchElementException e) {
      throw new ChainException("block " + height + " is malformed", e);
    }
  }

  @Override
  public ContractView view() {
    return catchUp().view();
  }

  @Override
  public BigInteger version() {
    return view().version();
  }

  @Override
  public Optional<OperatorId> signer() {
    return signer;
  }

  @Override
  public synchronized CallReceipt submit(ContractCall call) {
    OperatorId caller =
        signer.orElseThrow(() -> new IllegalStateException("a call needs a signer"));
    while (true) {
      long now = Instant.now().getEpochSecond();
      if (catchUp().apply(caller, call, now) instanceof LedgerOutcome.Refused refused) {
        throw new ContractRefusedException(refused.refusal());
      }
      if (blocks.append(height, BlockText.of(new BlockText.Transaction(caller, now, call)))) {
        return new CallReceipt("block " + height, 0);
      }
    }
  }

  private synchronized List<ContractEvent> eventsAfter(int count) {
    catchUp();
    return List.copyOf(events.subList(count, events.size()));
  }

  @Override
  public Subscription subscribe(EventListener listener) {
    AtomicInteger delivered = new AtomicInteger(eventsAfter(0).size());
    Future<?> polling =
        poller.scheduleWithFixedDelay(
            () -> deliver(listener, delivered), POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    return () -> polling.cancel(false);
  }

  private void deliver(EventListener listener, AtomicInteger delivered) {
    try {
      for (ContractEvent event : eventsAfter(delivered.get())) {
        delivered.incrementAndGet();
        listener.onEvent(event);
      }
    } catch (ChainException _) {
      // An outage. A later poll delivers what happened meanwhile.
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.WARNING, "A listener failed", e);
    }
  }

  @Override
  public void close() {
    poller.shutdown();
  }
}
