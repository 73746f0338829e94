package network.wcn.app.oracle.service;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.rewards.OracleClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.wire.incentive.SamplesCodec;

/** Publishes an oracle's samples over HTTP, so that anyone can recompute its reports. */
final class OraclePages {
  private static final String HASH = "(?:0x)?(\\p{XDigit}{64})";
  private static final Pattern SAMPLES = Pattern.compile(OracleClient.SAMPLES + "(\\d{1,9})");
  private static final Pattern REPORT = Pattern.compile(OracleClient.REPORTS + HASH);
  private static final Pattern SIGNATURE = Pattern.compile(OracleClient.SIGNATURES + HASH);

  private final SampleStore store;
  private final Function<Epoch, EpochSamples> signedSamples;
  private final BooleanSupplier isDiskStalled;

  OraclePages(
      SampleStore store,
      Function<Epoch, EpochSamples> signedSamples,
      BooleanSupplier isDiskStalled) {
    this.store = store;
    this.signedSamples = signedSamples;
    this.isDiskStalled = isDiskStalled;
  }

  /** Returns the page at {@code path}, if this class serves it. */
  Optional<Supplier<HttpReply>> route(String path) {
    // While the disk is stalled, each request would leave another thread blocked on it.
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
      return Optional.of(() -> ofReport(evidence(Bytes.fromHex(report.group(1)))));
    }
    Matcher signature = SIGNATURE.matcher(path);
    if (signature.matches()) {
      return Optional.of(() -> ofReport(store.signature(Bytes.fromHex(signature.group(1)))));
    }
    return Optional.empty();
  }

  private static HttpReply ofReport(Optional<String> text) {
    return text.map(found -> HttpReply.text(200, found))
        .orElseGet(() -> HttpReply.text(404, "this oracle did not compute that report\n"));
  }

  private synchronized Optional<String> evidence(Bytes reportHash) {
    return store.evidence(reportHash);
  }

  /**
   * Encodes an epoch's samples. Synchronized so that HTTP requests take at most one core, and one
   * epoch's memory, away from the probes.
   */
  private synchronized String encoded(Epoch epoch) {
    return SamplesCodec.encode(List.of(signedSamples.apply(epoch)));
  }
}
