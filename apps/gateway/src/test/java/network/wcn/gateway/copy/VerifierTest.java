package network.wcn.gateway.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.Output;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class VerifierTest {
  /** A copy that has every value, but no TTL. */
  private static final class WithoutTtls implements Lookup {
    @Override
    public List<Optional<Item>> find(List<Item> items) {
      return items.stream()
          .map(item -> Optional.of(item.withExpiries(Optional.empty(), Optional.empty())))
          .toList();
    }

    @Override
    public boolean shortensTtls() {
      return false;
    }
  }

  @Test
  void aLostTtlIsReportedEvenIfItEndsBeforeTheFileDoes() {
    StringWriter errors = new StringWriter();
    CopyReport report =
        new CopyReport(
            Output.of(new CommandLine(CommandSpec.create()).setErr(new PrintWriter(errors, true))));
    AtomicLong nowMillis = new AtomicLong(1_000);
    Verifier verifier =
        new Verifier(
            new WithoutTtls(),
            report,
            /* mayOmitKeyTtls= */ true,
            () -> Instant.ofEpochMilli(nowMillis.get()));
    Item.Name hash = new Item.Name(0, Bytes.utf8("hash"));
    Optional<Long> expiry = Optional.of(60_000L);

    verifier.write(
        List.of(
            Item.ofField(
                hash, Bytes.utf8("field"), Bytes.utf8("value"), expiry, Optional.empty())));
    nowMillis.set(70_000);
    verifier.endCollection(hash, expiry);

    assertThat(errors.toString()).contains("\"differs\":\"TTL\"");
    assertThat(report.exitStatus()).isEqualTo(ExitStatus.FAILED);
  }
}
