package network.wcn.gateway.copy;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.app.base.input.InputException;

/** Reads an export, which may also be a pipe. */
public final class FileSource implements Source {
  private final ObjectMapper json =
      new ObjectMapper().enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
  private final Path file;
  private final CopyReport report;

  public FileSource(Path file, CopyReport report) {
    this.file = file;
    this.report = report;
  }

  /** Throws {@link InputException} at the first line that is no item. */
  @Override
  public void read(Consumer<Item> consumer) {
    try (InputStream in = Files.newInputStream(file);
        JsonParser parser = json.createParser(in)) {
      long sizeBytes = Files.size(file);
      for (Optional<Item> item = next(parser); item.isPresent(); item = next(parser)) {
        report.reached(parser.currentLocation().getByteOffset(), sizeBytes);
        consumer.accept(item.get());
      }
    } catch (IOException e) {
      throw InputException.unreadable(file, e);
    }
  }

  private Optional<Item> next(JsonParser parser) throws IOException {
    try {
      return parser.nextToken() == null ? Optional.empty() : Optional.of(ItemJson.decode(parser));
    } catch (JsonProcessingException | IllegalArgumentException e) {
      throw new InputException(
          file + ":" + parser.currentLocation().getLineNr(),
          e instanceof JsonProcessingException syntax
              ? "invalid JSON: " + syntax.getOriginalMessage()
              : String.valueOf(e.getMessage()));
    }
  }
}
