package network.wcn.app.oracle.rewards;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.http.HttpReply;
import network.wcn.domain.Bytes;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.incentive.SamplesCodec;

/** Fetches what an oracle publishes by HTTP. */
public final class OracleClient {
  public static final String SAMPLES = "/samples/";
  public static final String REPORTS = "/reports/";
  public static final String SIGNATURES = "/signatures/";

  /** Stands before the paths that answer in format 2. Oracles of 0.3.0 lack them. */
  public static final String FORMAT_2 = "/v2";

  public static final SettingType<URI> URL = SettingType.url(List.of("http", "https"));

  private final URI url;

  public OracleClient(URI url) {
    this.url = url;
  }

  /**
   * Returns what this oracle itself has seen of an epoch so far.
   *
   * @throws IOException if it does not answer, or not with such samples
   */
  public EpochSamples samples(Epoch epoch) throws IOException {
    return fetch(SAMPLES + epoch, epoch).getFirst();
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
   * Does the same for the hash of a report or of its accounts.
   *
   * @throws IOException if it does not answer, or did not compute those
   */
  public List<EpochSamples> evidence(Epoch epoch, Bytes hash) throws IOException {
    return fetch(REPORTS + hash.toHex(), epoch);
  }

  /**
   * Returns this oracle's signature of a report's digest; empty if it has none, or does not answer.
   */
  public Optional<Bytes> signature(Bytes digest) {
    try {
      return Optional.of(get(SIGNATURES + digest.toHex()))
          .filter(HttpReply::isOk)
          .map(reply -> reply.body().toUtf8().strip())
          .filter(text -> text.matches("\\p{XDigit}{130}"))
          .map(Bytes::fromHex);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private HttpReply get(String path) throws IOException {
    return HttpPage.get(URI.create(url.toString().replaceFirst("/+$", "") + path));
  }

  private List<EpochSamples> fetch(String path, Epoch epoch) throws IOException {
    try {
      HttpReply reply = get(FORMAT_2 + path);
      if (reply.status() == 404) {
        reply = get(path);
      }
      if (reply.isOk()) {
        return SamplesCodec.decode(epoch, reply.body().toUtf8());
      }
      throw new IOException("HTTP status " + reply.status());
    } catch (IOException | MalformedMessageException e) {
      throw new IOException(
          "the oracle at " + url.getHost() + " did not give " + path + ": " + e.getMessage(), e);
    }
  }
}
