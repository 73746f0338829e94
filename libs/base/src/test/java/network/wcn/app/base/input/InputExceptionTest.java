package network.wcn.app.base.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class InputExceptionTest {
  private static String describe(Executable failing) {
    return InputException.describe(assertThrows(IOException.class, failing));
  }

  @Test
  void aFileErrorWhoseMessageIsOnlyAPathGetsItsCause(@TempDir Path directory) throws IOException {
    Path file = Files.createFile(directory.resolve("file"));

    assertEquals(file + " exists already", describe(() -> Files.createFile(file)));
    assertEquals(directory + " is not empty", describe(() -> Files.delete(directory)));
    assertEquals(
        file + " is not a directory", describe(() -> Files.newDirectoryStream(file).close()));
  }
}
