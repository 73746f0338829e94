package network.wcn.app.oracle.service;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.oracle.rewards.OracleClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.incentive.Epoch;
import network.wcn.wire.incentive.SamplesCodec;

/** Publishes an oracle's samples by HTTP, so that anybody can compute its reports again. */
final class OraclePages {
  private static final Pattern SAMPLES = Pattern.compile(OracleClient.SAMPLES + "(\\d{1,9})");
  private static final Pattern REPORT =
      Pattern.compile(OracleClient.REPORTS + "(?:0x)?(\\p{XDigit}{64})");

  private final SampleStore store;
  private final BooleanSupplier isDiskStalled;

  OraclePages(SampleStore store, BooleanSupplier isDiskStalled) {
    this.store = store;
    this.isDiskStalled = isDiskStalled;
  }

  /** Returns the page at {@code path}, if it is one of these. */
  Optional<Supplier<HttpReply>> route(String path) {
    // Each visitor would leave one more thread waiting for the disk.
    Supplier<HttpReply> refusal = () -> HttpReply.text(503, "this oracle's disk does not answer\n");
    return pageAt(path).map(page -> isDiskStalled.getAsBoolean() ? refusal : page);
  }

  private Optional<Supplier<HttpReply>> pageAt(String path) {
    Matcher samples = SAMPLES.matcher(path);
    if (samples.matches()) {
      Epoch epoch = new Epoch(Long.parseLong(samples.group(1)));
      return Optional.of(() -> HttpReply.text(200, encoded(epoch)));
    }
    Matcher report = REPORT.matcher(path);
    if (report.matches()) {
      return Optional.of(() ->
          store
              .evidence(Bytes.fromHex(report.group(1)))
              .map(text -> HttpReply.text(200, text))
              .orElseGet(() -> HttpReply.text(404, "this oracle did not compute that report\n")));
    }
    return Optional.empty();
  }

  /**
   * One at a time, so that visitors take at most one core and one epoch's memory from the probes.
   */
  private synchronized String encoded(Epoch epoch) {
    return SamplesCodec.encode(List.of(store.samples(epoch)));
  }
}
