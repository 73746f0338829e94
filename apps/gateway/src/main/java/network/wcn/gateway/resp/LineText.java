package network.wcn.gateway.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import network.wcn.domain.Bytes;

/**
 * Converts the text of a status or error reply, which a script can fill with any bytes. If these
 * are not UTF-8, each byte above 127 becomes a lone surrogate, which no valid text contains.
 */
public final class LineText {
  private static final int ESCAPE = 0xDC00;

  private LineText() {}

  public static String decode(Bytes bytes) {
    String text = bytes.toUtf8();
    if (Bytes.utf8(text).equals(bytes)) {
      return text;
    }
    StringBuilder escaped = new StringBuilder(bytes.size());
    for (byte each : bytes.unsafeArray()) {
      escaped.append((char) (each < 0 ? ESCAPE + Byte.toUnsignedInt(each) : each));
    }
    return escaped.toString();
  }

  static byte[] encode(String text) {
    if (!hasOneCharPerByte(text)) {
      return text.getBytes(UTF_8);
    }
    byte[] bytes = new byte[text.length()];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) text.charAt(i);
    }
    return bytes;
  }

  private static boolean hasOneCharPerByte(String text) {
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (each > 0x7F && (each < ESCAPE + 0x80 || each > ESCAPE + 0xFF)) {
        return false;
      }
    }
    return true;
  }
}
