package network.wcn.wire.incentive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.audit.Audit;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.audit.FailedAudit;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.HourSamples;
import network.wcn.domain.incentive.Usage;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SamplesCodecTest {
  private static final Epoch EPOCH = new Epoch(2870);

  /** Format 1, as oracles have stored and published it. It must stay readable. */
  private static final String FORMAT_1 =
      """
      wcn-samples 1 epoch 2870
      0 7 200U8D32N 19200000
      167 1 240D 0
      end
      wcn-samples 1 epoch 2870
      end
      """;

  private static final SecretKey KEY = new SecretKey(Bytes.fromHex("07".repeat(32)));
  private static final OperatorId REWARDS = OperatorId.parse("0x" + "ab".repeat(20));

  /** Signed with OpenSSL. */
  private static final String FORMAT_2 =
      """
      wcn-samples 2 epoch 2870
      0 7 240U 19200000
      audits 0 7 240 2 3:1 4:2
      failed 0 7 missing 0x0000000000000000000000000000000000000000/0 6b6579 1735776000 1735776090
      signed 12D3KooWRawPbxPtP1eZaJpumGnyWX2DcUyd3RQnydr3eAto4Az7 0xabababababababababababababababababababab 1736380800 ebcfac17cfc643503ff1268d050cb184b8839e6f8ded19212ce35f01be776d29bc739982ee07a4ea73f9120ea46c18e5e714b46a529a61128d7f361f6896a809
      end
      """;

  /** Signed with OpenSSL, too. */
  private static final String FORMAT_2_WITH_USAGE =
      """
      wcn-samples 2 epoch 2870
      0 7 240U 19200000
      usage 0 7 2 41 1000 100 5000000
      usage 0 7 238 41 9000 700 6000000
      signed 12D3KooWRawPbxPtP1eZaJpumGnyWX2DcUyd3RQnydr3eAto4Az7 0xabababababababababababababababababababab 1736380800 874dc3431803ace959d22720fc7cdde7064c063e2604c2ea8e99aa5a244804f99548eb964515aa4446b17f23dfe2265da8258c8ae6f9aa792cfe161c2d364803
      end
      """;

  @Test
  void usageIsReadAndWrittenAndLeftOutOfFormat1() {
    EpochSamples unsigned =
        new EpochSamples(
                EPOCH,
                Map.of(new EpochSamples.Key(0, 7), new HourSamples("U".repeat(240), 19_200_000)))
            .withUsage(2, Map.of(7L, new Usage(41, 1_000, 100, 5_000_000)))
            .withUsage(238, Map.of(7L, new Usage(41, 9_000, 700, 6_000_000)));
    List<EpochSamples> signed = List.of(SamplesCodec.sign(unsigned, KEY, REWARDS, EPOCH.end()));

    assertThat(SamplesCodec.encode(signed)).isEqualTo(FORMAT_2_WITH_USAGE);
    assertThat(SamplesCodec.decode(EPOCH, FORMAT_2_WITH_USAGE)).isEqualTo(signed);
  }

  @ParameterizedTest
  @CsvSource({
    "41 9000,41 9001,not what their oracle has signed",
    "7 238,7 240,line 4:",
    "7 238,7 2,line 4:",
    "41 9000,41 -9000,line 4:",
    "41 9000,41 9223372036854775808,line 4:",
    "samples 2,samples 1,line 3:"
  })
  void changedUsageIsRefused(String right, String wrong, String message) {
    assertThatThrownBy(() -> SamplesCodec.decode(EPOCH, FORMAT_2_WITH_USAGE.replace(right, wrong)))
        .hasMessageContaining(message);
  }

  @Test
  void format2IsReadAndWritten() {
    var hour = new EpochSamples.Key(0, 7);
    var failure =
        new FailedAudit(
            Audit.Fault.MISSING,
            Namespace.SHARED,
            Bytes.utf8("key"),
            EPOCH.start(),
            EPOCH.start() + 90);
    var unsigned =
        new EpochSamples(
            EPOCH,
            Map.of(hour, new HourSamples("U".repeat(240), 19_200_000)),
            Map.of(hour, new AuditTally(240, 2, Map.of(3, 1, 4, 2), List.of(failure))),
            Map.of(),
            Optional.empty());
    List<EpochSamples> signed = List.of(SamplesCodec.sign(unsigned, KEY, REWARDS, EPOCH.end()));

    assertThat(SamplesCodec.encode(signed)).isEqualTo(FORMAT_2);
    assertThat(SamplesCodec.decode(EPOCH, FORMAT_2)).isEqualTo(signed);
  }

  @ParameterizedTest
  @CsvSource({
    "240 2 3,241 2 3,not what their oracle has signed",
    "1736380800,1736380801,not what their oracle has signed",
    "240 2 3,1 2 3,line 3:",
    "4:2,4:3,line 3:",
    "4:2,4::2,line 3:",
    "failed 0 7,failed 0 8,line 4:",
    "samples 2,samples 1,line 3:"
  })
  void changedAuditsAreRefused(String right, String wrong, String message) {
    assertThatThrownBy(() -> SamplesCodec.decode(EPOCH, FORMAT_2.replace(right, wrong)))
        .hasMessageContaining(message);
  }

  @Test
  void format1IsReadAndWritten() {
    var first =
        new EpochSamples(
            EPOCH,
            Map.of(
                new EpochSamples.Key(0, 7),
                    new HourSamples("U".repeat(200) + "D".repeat(8) + "N".repeat(32), 19_200_000),
                new EpochSamples.Key(167, 1), new HourSamples("D".repeat(240), 0)));
    List<EpochSamples> oracles = List.of(first, new EpochSamples(EPOCH, Map.of()));

    assertThat(SamplesCodec.decode(EPOCH, FORMAT_1)).isEqualTo(oracles);
    assertThat(SamplesCodec.encode(oracles)).isEqualTo(FORMAT_1);
  }

  @Test
  void aSectionThatIsCutOffAnywhereIsRefused() {
    for (int length = 0; length < FORMAT_1.indexOf("end\n") + 3; length++) {
      String cut = FORMAT_1.substring(0, length);
      assertThatThrownBy(() -> SamplesCodec.decode(EPOCH, cut))
          .isInstanceOf(MalformedMessageException.class);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "epoch 2870,epoch 2871,1",
    "samples 1,samples 3,1",
    "200U,201U,2",
    "19200000,5,2",
    "167 1,168 1,3",
    "167 1,0 7,3"
  })
  void aWrongLineIsNamed(String right, String wrong, int line) {
    assertThatThrownBy(() -> SamplesCodec.decode(EPOCH, FORMAT_1.replace(right, wrong)))
        .hasMessageContaining("line " + line + ":");
  }

  @Test
  void samplesOfMoreOperatorsThanANetworkHasAreRefused() {
    String text =
        IntStream.rangeClosed(0, 512 * Epoch.HOURS)
            .mapToObj(id -> "audits 0 " + id + " 1 0\n")
            .collect(Collectors.joining("", "wcn-samples 2 epoch 2870\n", "end\n"));

    assertThatThrownBy(() -> SamplesCodec.decode(EPOCH, text))
        .hasMessageContaining("more operators than a network has");
  }

  @Test
  void whatFollowsTheFirstOracleNeedNotBeRead() {
    assertThat(SamplesCodec.decodeFirst(EPOCH, FORMAT_1 + "anything"))
        .isEqualTo(SamplesCodec.decode(EPOCH, FORMAT_1).getFirst());
  }
}
