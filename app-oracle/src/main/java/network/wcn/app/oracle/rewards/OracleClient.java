package network.wcn.app.oracle.rewards;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.http.HttpReply;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.incentive.SamplesCodec;

/** Fetches what an oracle publishes by HTTP. */
public final class OracleClient {
  public static final String SAMPLES = "/samples/";
  public static final String REPORTS = "/reports/";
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
    return fetch(REPORTS + report.hash().toHex(), report.epoch());
  }

  private List<EpochSamples> fetch(String path, Epoch epoch) throws IOException {
    try {
      HttpReply reply = HttpPage.get(URI.create(url.toString().replaceFirst("/+$", "") + path));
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
