package network.wcn.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.LedgerOutcome;
import network.wcn.domain.voters.Command;
import network.wcn.domain.voters.GroupState;
import network.wcn.domain.voters.Outcome;
import network.wcn.tck.cluster.TestAccount;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the signatures of commands, and the bytes that voters store. */
class SignedCommandTest {
  private static final long NOW = 1_700_000_000;
  private static final Bytes GROUP = Bytes.fromHex("aa");
  private static final ContractCall START = new ContractCall.SetMaintenance(true);
  private static final ContractCall FINISH = new ContractCall.SetMaintenance(false);

  private Optional<GroupState> state = Optional.empty();

  @BeforeEach
  void found() {
    Ledger first =
        assertInstanceOf(LedgerOutcome.Changed.class, Ledger.initialize(SingleVoter.GENESIS))
            .next();
    Command found =
        new Command(
            GROUP, TestAccount.OWNER.id(), 0, NOW, new Command.Found(SingleVoter.NETWORK, first));
    assertEquals(new Outcome.Applied(), apply(SignedCommand.sign(found, TestSigner.OWNER)));
  }

  private Outcome apply(SignedCommand signed) {
    GroupState.Step step = signed.applyTo(state, NOW);
    state = step.next().or(() -> state);
    return step.outcome();
  }

  private static SignedCommand command(int account, long nonce, long signedAt, ContractCall call) {
    TestSigner signer = TestSigner.number(account);
    return SignedCommand.sign(
        new Command(GROUP, signer.account(), nonce, signedAt, new Command.Call(call)), signer);
  }

  private void assertRejected(Outcome.Cause cause, SignedCommand signed) {
    Optional<GroupState> before = state;
    assertEquals(cause, assertInstanceOf(Outcome.Rejected.class, apply(signed)).cause());
    assertEquals(before, state);
  }

  @Test
  void aCommandThatAnotherKeySignedIsForged() {
    assertRejected(
        Outcome.Cause.FORGED,
        SignedCommand.sign(command(1, 0, NOW, START).command(), TestSigner.number(2)));
  }

  @Test
  void aChangedCommandOrAMeaninglessSignatureIsForged() {
    Command other = command(1, 0, NOW, FINISH).command();

    assertRejected(
        Outcome.Cause.FORGED, new SignedCommand(other, command(1, 0, NOW, START).signature()));
    assertRejected(
        Outcome.Cause.FORGED, new SignedCommand(other, Bytes.fromHex("00".repeat(64) + "1b")));
    assertRejected(Outcome.Cause.FORGED, new SignedCommand(other, Bytes.fromHex("ff".repeat(65))));
  }

  @Test
  void theDigestTellsARetryFromAnotherCommandWithItsNonce() {
    apply(command(1, 0, NOW, START));

    assertEquals(new Outcome.Repeated(new Outcome.Applied()), apply(command(1, 0, NOW, START)));
    assertRejected(Outcome.Cause.NONCE_TAKEN, command(1, 0, NOW, FINISH));
  }

  /** Logs, snapshots and backups that were written in format 1 must open in every later release. */
  @Test
  void storedBytesAreThoseOfFormatOne() throws IOException {
    SignedCommand signed = command(1, 0, NOW, START);
    apply(signed);
    GroupState now = state.orElseThrow();
    List<String> stored =
        Stream.of(
                PostcardWriter.encode(new LedgerStateMachine.Entry(NOW, signed)::write),
                CheckedFormat.SNAPSHOT.encode(out -> out.option(state, GroupCodec::put)),
                new ViewBackup(now.network(), now.ledger().view()).encode())
            .map(Bytes::toHex)
            .toList();

    assertEquals(Files.readAllLines(Path.of("src/test/resources/format-1.hex")), stored);
    assertEquals(now.ledger().view(), ViewBackup.decode(Bytes.fromHex(stored.getLast())).view());
  }

  @Test
  void aGenesisOfEitherModeHasFormatTwo() throws IOException {
    Bytes finalized =
        Bytes.fromHex(Files.readString(Path.of("src/test/resources/genesis-2.hex")).strip());
    ViewBackup other = new ViewBackup(SingleVoter.NETWORK, state.orElseThrow().ledger().view());

    assertEquals(finalized, ViewBackup.decode(finalized).encodeAsGenesis());
    assertTrue(CheckedFormat.MARKED_BACKUP.isFormatOf(other.encodeAsGenesis()));
  }

  @Test
  void aBackupThatIsCutOffIsRefused() {
    Bytes whole = new ViewBackup(SingleVoter.NETWORK, state.orElseThrow().ledger().view()).encode();

    for (int size = 0; size < whole.size(); size++) {
      Bytes part = whole.slice(0, size);
      assertThrows(MalformedMessageException.class, () -> ViewBackup.decode(part));
    }
  }
}
