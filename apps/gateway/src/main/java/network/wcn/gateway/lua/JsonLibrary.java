package network.wcn.gateway.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HexFormat;
import java.util.List;
import network.wcn.domain.Bytes;
import org.luaj.vm2.LuaBoolean;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** Redis' {@code cjson}, with its default settings. */
final class JsonLibrary {
  private static final LuaValue NULL = LuaValue.userdataOf("null");

  /** An array may have any number of gaps up to this length; a longer one must be half full. */
  private static final int MAX_SPARSE_LENGTH = 10;

  /** Jackson buffers a string as UTF-16, and copies it. */
  private static final int PARSER_BYTES_PER_BYTE = 4;

  /** Canonical names would be kept between runs. */
  private static final JsonFactory JSON =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();

  private JsonLibrary() {}

  static Library create() {
    return new Library()
        .constant("null", NULL)
        .function("encode", JsonLibrary::encode)
        .function("decode", JsonLibrary::decode)
        .unsupported(
            "new",
            "encode_sparse_array",
            "encode_max_depth",
            "decode_max_depth",
            "encode_number_precision",
            "encode_keep_buffer",
            "encode_invalid_numbers",
            "decode_invalid_numbers");
  }

  private static Varargs encode(Call call) {
    LuaStrings.Builder out = new LuaStrings.Builder();
    write(call.any(1), out);
    return out.build();
  }

  private static void write(LuaValue value, LuaStrings.Builder out) {
    InstructionHook hook = ScriptRun.current().hook();
    hook.enter();
    try {
      switch (value) {
        case LuaTable table -> writeTable(table, out);
        case LuaString string -> writeString(string, out);
        case LuaNumber number when !Double.isFinite(number.todouble()) ->
            throw cannotWrite(value, "must not be NaN or Inf");
        case LuaNumber _, LuaBoolean _ -> out.add(LuaStrings.describe(value));
        case LuaValue other when other.isfunction() ->
            throw cannotWrite(value, "type not supported");
        default -> out.add("null");
      }
    } finally {
      hook.leave();
    }
  }

  private static void writeTable(LuaTable table, LuaStrings.Builder out) {
    List<LuaValue> keys = TableLibrary.keysOf(table);
    if (keys.isEmpty() || !keys.stream().allMatch(key -> key.isinttype() && key.toint() > 0)) {
      writeObject(table, keys, out);
      return;
    }
    int length = keys.stream().mapToInt(LuaValue::toint).max().orElseThrow();
    if (length > Math.max(MAX_SPARSE_LENGTH, 2 * keys.size())) {
      throw cannotWrite(table, "excessively sparse array");
    }
    for (int i = 1; i <= length; i++) {
      out.add(i == 1 ? "[" : ",");
      write(table.rawget(i), out);
    }
    out.add("]");
  }

  private static void writeObject(LuaTable table, List<LuaValue> keys, LuaStrings.Builder out) {
    out.add("{");
    String separator = "";
    for (LuaValue key : keys) {
      if (!key.isstring()) {
        throw cannotWrite(key, "table key must be a number or string");
      }
      out.add(separator);
      writeString(LuaStrings.describe(key), out);
      out.add(":");
      write(table.rawget(key), out);
      separator = ",";
    }
    out.add("}");
  }

  private static void writeString(LuaString string, LuaStrings.Builder out) {
    out.addByte('"');
    for (int i = 0; i < string.length(); i++) {
      int next = string.luaByte(i);
      int escape = "\"\\/\b\f\n\r\t".indexOf(next);
      if (escape >= 0) {
        out.add("\\" + "\"\\/bfnrt".charAt(escape));
      } else if (next < ' ' || next == 0x7f) {
        out.add("\\u" + HexFormat.of().toHexDigits((char) next));
      } else {
        out.addByte(next);
      }
    }
    out.addByte('"');
  }

  private static LuaException cannotWrite(LuaValue value, String reason) {
    return new LuaException("Cannot serialise " + value.typename() + ": " + reason);
  }

  private static Varargs decode(Call call) {
    LuaString text = call.string(1);
    Meter.current().allocate((long) PARSER_BYTES_PER_BYTE * text.length());
    try (JsonParser parser =
        JSON.createParser(new InputStreamReader(text.toInputStream(), UTF_8.newDecoder()))) {
      if (parser.nextToken() == null) {
        throw new LuaException("Expected value but found the end");
      }
      LuaValue value = read(parser);
      if (parser.nextToken() != null) {
        throw new LuaException("Expected the end but found another value");
      }
      return value;
    } catch (JsonProcessingException e) {
      throw new LuaException(e.getOriginalMessage());
    } catch (IOException _) {
      throw ScriptAbortedException.unsupported("JSON that is not UTF-8");
    }
  }

  /** Jackson limits the depth to 1,000, as cjson does. */
  private static LuaValue read(JsonParser parser) throws IOException {
    Meter.current().checkTime();
    Meter.current().allocateObjects(2);
    return switch (parser.currentToken()) {
      case START_ARRAY, START_OBJECT -> readTable(parser);
      case VALUE_STRING, FIELD_NAME -> LuaStrings.of(Bytes.utf8(parser.getText()));
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> LuaValue.valueOf(parser.getDoubleValue());
      case VALUE_TRUE, VALUE_FALSE -> LuaValue.valueOf(parser.getBooleanValue());
      default -> NULL;
    };
  }

  private static LuaTable readTable(JsonParser parser) throws IOException {
    LuaTable table = new LuaTable();
    for (int index = 1; !parser.nextToken().isStructEnd(); index++) {
      LuaValue key = LuaValue.valueOf(index);
      if (parser.currentToken() == JsonToken.FIELD_NAME) {
        key = read(parser);
        parser.nextToken();
      }
      table.rawset(key, read(parser));
    }
    return table;
  }
}
