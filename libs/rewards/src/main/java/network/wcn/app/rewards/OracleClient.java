package network.wcn.app.rewards;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.http.HttpReply;
import network.wcn.domain.Bytes;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.incentive.SamplesCodec;

/**
 * Fetches what an oracle publishes over HTTP. The oracle is untrusted, so each reply has a time
 * limit and a size limit.
 */
public final class OracleClient {
  public static final String SAMPLES = "/v2/samples/";
  public static final String REPORTS = "/v2/reports/";
  public static final String SIGNATURES = "/signatures/";

  public static final SettingType<URI> URL = SettingType.url(List.of("http", "https"));

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * A week of 256 operators takes about 7 MB, or 28 MB if every operator is down in every second
   * sampling unit.
   */
  private static final int MAX_SAMPLES_BYTES = 64 << 20;

  /** Evidence holds the samples of all oracles. Only commands fetch it. */
  private static final int MAX_EVIDENCE_BYTES = 512 << 20;

  private static final int MAX_SIGNATURE_BYTES = 1_024;

  private final URI url;

  public OracleClient(URI url) {
    this.url = url;
  }

  /**
   * Returns the samples that this oracle has taken of an epoch so far.
   *
   * @throws IOException if it does not reply, or the reply is invalid
   */
  public EpochSamples samples(Epoch epoch) throws IOException {
    return fetch(SAMPLES + epoch, MAX_SAMPLES_BYTES, text -> SamplesCodec.decodeFirst(epoch, text));
  }

  /**
   * Returns the samples of all oracles from which this one computed a report.
   *
   * @throws IOException if it does not answer, or did not compute that report
   */
  public List<EpochSamples> evidence(AcceptedReport report) throws IOException {
    return evidence(report.epoch(), report.hash());
  }

  /**
   * Returns the evidence for the hash of a report, or for the hash of a report's accounts.
   *
   * @throws IOException if the oracle does not reply, or does not know that hash
   */
  public List<EpochSamples> evidence(Epoch epoch, Bytes hash) throws IOException {
    return fetch(
        REPORTS + hash.toHex(), MAX_EVIDENCE_BYTES, text -> SamplesCodec.decode(epoch, text));
  }

  /**
   * Returns this oracle's signature of a report's digest; empty if it has none, or does not answer.
   */
  public Optional<Bytes> signature(Bytes digest) {
    try {
      return Optional.of(get(SIGNATURES + digest.toHex(), MAX_SIGNATURE_BYTES))
          .filter(HttpReply::isOk)
          .map(reply -> reply.body().toUtf8().strip())
          .filter(text -> text.matches("\\p{XDigit}{130}"))
          .map(Bytes::fromHex);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private HttpReply get(String path, int maxBytes) throws IOException {
    return HttpPage.getWithin(
        URI.create(url.toString().replaceFirst("/+$", "") + path), TIMEOUT, maxBytes);
  }

  private <T> T fetch(String path, int maxBytes, Function<String, T> decoder) throws IOException {
    try {
      HttpReply reply = get(path, maxBytes);
      if (reply.isOk()) {
        return decoder.apply(reply.body().toUtf8());
      }
      throw new IOException("HTTP status " + reply.status());
    } catch (IOException | MalformedMessageException e) {
      throw new IOException(
          "the oracle at " + url.getHost() + " did not give " + path + ": " + e.getMessage(), e);
    }
  }
}
