package network.wcn.wire.incentive;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.domain.Bytes;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.HourSamples;
import network.wcn.domain.incentive.HourUsage;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.identity.SecretKey;

/**
 * Writes and reads the samples of oracles. Each oracle has one section:
 *
 * <pre>
 * wcn-samples 2 epoch 2870
 * 0 7 200U8D32N 19200000
 * audits 0 7 ...
 * usage 0 7 ...
 * signed ORACLE REWARDS TIME SIGNATURE
 * end
 * </pre>
 *
 * <p>A sample line holds the hour of the epoch, the operator's ID, the 240 verdicts in run-length
 * encoding, and the sum of the latencies in microseconds. A missing line hides downtime, so a
 * section without its {@code end} is rejected.
 *
 * <p>Format 2 adds {@link AuditLines}, {@link UsageLines} and an Ed25519 signature, which covers
 * the section up to the space before {@code SIGNATURE}. A section without any of these is written
 * in format 1, which earlier releases read.
 *
 * @see "docs/staking/oracle.md#check-a-report"
 */
public final class SamplesCodec {
  private static final String SIGNED = "signed ";
  private static final Pattern SIGNATURE =
      Pattern.compile(SIGNED + "(\\w{1,100}) (\\w{42}) (\\d{1,18}) (\\p{XDigit}{128})");
  private static final Comparator<EpochSamples.Key> ORDER =
      Comparator.comparingInt(EpochSamples.Key::hour).thenComparingLong(EpochSamples.Key::id);
  private static final String END = "end";
  private static final Pattern LINE =
      Pattern.compile("(\\d{1,3}) (\\d{1,18}) ([0-9UDN]{2,480}) (\\d{1,18})");
  private static final Pattern RUN = Pattern.compile("\\G([1-9]\\d{0,2})([UDN])");
  private static final Pattern EQUAL_LETTERS = Pattern.compile("U+|D+|N+");

  /**
   * Bounds the memory use. Allows twice the operators of a full registry, because operators join
   * and leave.
   */
  private static final int MAX_OPERATOR_HOURS = 512 * Epoch.HOURS;

  private SamplesCodec() {}

  /** Returns one section for each oracle; equal samples give equal text. */
  public static String encode(List<EpochSamples> oracles) {
    StringBuilder text = new StringBuilder();
    for (EpochSamples samples : oracles) {
      text.append(
          samples
              .signature()
              .map(signature ->
                  signedText(samples, signature) + " " + signature.bytes().toHex() + "\n")
              .orElseGet(() ->
                  body(samples, samples.audits().isEmpty() && samples.usage().isEmpty() ? 1 : 2)));
      text.append(END).append('\n');
    }
    return text.toString();
  }

  /**
   * Returns the samples with a signature by {@code key}, which attests that they are all of that
   * oracle's samples at {@code time}.
   */
  public static EpochSamples sign(
      EpochSamples samples, SecretKey key, OperatorId rewards, long time) {
    String text =
        signedText(samples, new EpochSamples.Signature(key.peerId(), rewards, time, Bytes.empty()));
    var signature =
        new EpochSamples.Signature(key.peerId(), rewards, time, key.sign(Bytes.utf8(text)));
    return new EpochSamples(
        samples.epoch(),
        samples.hours(),
        samples.audits(),
        samples.usage(),
        Optional.of(signature));
  }

  private static String signedText(EpochSamples samples, EpochSamples.Signature signature) {
    return body(samples, 2)
        + SIGNED
        + signature.oracle()
        + " "
        + signature.rewards()
        + " "
        + signature.time();
  }

  private static String header(int format, Epoch epoch) {
    return "wcn-samples " + format + " epoch " + epoch;
  }

  private static String body(EpochSamples samples, int format) {
    StringBuilder text = new StringBuilder(header(format, samples.epoch())).append('\n');
    samples.hours().entrySet().stream()
        .sorted(Map.Entry.comparingByKey(ORDER))
        .forEach(hour -> text.append(line(hour.getKey(), hour.getValue())));
    samples.audits().entrySet().stream()
        .sorted(Map.Entry.comparingByKey(ORDER))
        .forEach(hour -> text.append(AuditLines.encode(hour.getKey(), hour.getValue())));
    samples.usage().entrySet().stream()
        .sorted(Map.Entry.comparingByKey(ORDER))
        .forEach(hour -> text.append(UsageLines.encode(hour.getKey(), hour.getValue())));
    return text.toString();
  }

  private static String line(EpochSamples.Key key, HourSamples hour) {
    String runs =
        EQUAL_LETTERS
            .matcher(hour.verdicts())
            .replaceAll(run -> run.group().length() + run.group().substring(0, 1));
    return key.hour() + " " + key.id() + " " + runs + " " + hour.latencySumMicros() + "\n";
  }

  /**
   * Returns the samples of each oracle in {@code text}, at least one.
   *
   * @throws MalformedMessageException naming the line, if the text is not whole samples of {@code
   *     epoch}, or a signature is wrong
   */
  public static List<EpochSamples> decode(Epoch epoch, String text) {
    return decode(epoch, text, Integer.MAX_VALUE);
  }

  /** Like {@link #decode(Epoch, String)}, but reads only the first oracle's section. */
  public static EpochSamples decodeFirst(Epoch epoch, String text) {
    return decode(epoch, text, 1).getFirst();
  }

  private static List<EpochSamples> decode(Epoch epoch, String text, int maxOracles) {
    List<EpochSamples> oracles = new ArrayList<>();
    Section section = null;
    int number = 0;
    Iterator<String> lines = text.lines().iterator();
    while (lines.hasNext() && oracles.size() < maxOracles) {
      String line = lines.next();
      number++;
      try {
        if (section == null) {
          section = new Section(epoch, line);
        } else if (line.equals(END)) {
          oracles.add(section.finish());
          section = null;
        } else {
          section.read(line);
        }
      } catch (IllegalArgumentException e) {
        throw new MalformedMessageException("line " + number + ": " + e.getMessage());
      }
    }
    if (section != null || oracles.isEmpty()) {
      throw new MalformedMessageException("the samples are cut off after line " + number);
    }
    return oracles;
  }

  /**
   * The parser state of one oracle's section. Its methods throw {@link IllegalArgumentException}
   * for invalid lines.
   */
  private static final class Section {
    private final Epoch epoch;
    private final boolean isFormatOne;
    private final Map<EpochSamples.Key, HourSamples> hours = new HashMap<>();
    private final Map<EpochSamples.Key, AuditTally> audits = new HashMap<>();
    private final Map<EpochSamples.Key, HourUsage> usage = new HashMap<>();
    private Optional<EpochSamples.Signature> signature = Optional.empty();

    Section(Epoch epoch, String firstLine) {
      this.epoch = epoch;
      this.isFormatOne = firstLine.equals(header(1, epoch));
      if (!isFormatOne && !firstLine.equals(header(2, epoch))) {
        throw new IllegalArgumentException("expected \"" + header(1, epoch) + "\", or format 2");
      }
    }

    void read(String line) {
      Matcher signed = SIGNATURE.matcher(line);
      if (isFormatOne || LINE.matcher(line).matches()) {
        add(line, hours);
      } else if (signed.matches()) {
        signature =
            Optional.of(
                new EpochSamples.Signature(
                    PeerId.parse(signed.group(1)),
                    OperatorId.parse(signed.group(2)),
                    Long.parseLong(signed.group(3)),
                    Bytes.fromHex(signed.group(4))));
      } else if (line.startsWith(UsageLines.PREFIX)) {
        UsageLines.add(line, usage);
      } else {
        AuditLines.add(line, audits);
      }
      if (Math.max(hours.size(), Math.max(audits.size(), usage.size())) > MAX_OPERATOR_HOURS) {
        throw new IllegalArgumentException("these are more operators than a network has");
      }
    }

    EpochSamples finish() {
      EpochSamples samples = new EpochSamples(epoch, hours, audits, usage, signature);
      if (signature.filter(claimed -> !isValidSignature(claimed, samples)).isPresent()) {
        throw new IllegalArgumentException("the samples are not what their oracle has signed");
      }
      return samples;
    }

    private static boolean isValidSignature(
        EpochSamples.Signature signature, EpochSamples samples) {
      Bytes text = Bytes.utf8(signedText(samples, signature));
      return signature
          .oracle()
          .publicKey()
          .filter(key -> SecretKey.verify(key, text, signature.bytes()))
          .isPresent();
    }
  }

  private static void add(String line, Map<EpochSamples.Key, HourSamples> hours) {
    Matcher fields = LINE.matcher(line);
    if (!fields.matches()) {
      throw new IllegalArgumentException("expected hour, operator, verdicts and latency");
    }
    String verdicts =
        RUN.matcher(fields.group(3))
            .replaceAll(run -> run.group(2).repeat(Integer.parseInt(run.group(1))));
    var key =
        new EpochSamples.Key(Integer.parseInt(fields.group(1)), Long.parseLong(fields.group(2)));
    if (hours.put(key, new HourSamples(verdicts, Long.parseLong(fields.group(4)))) != null) {
      throw new IllegalArgumentException(
          "operator " + key.id() + " has hour " + key.hour() + " twice");
    }
  }
}
