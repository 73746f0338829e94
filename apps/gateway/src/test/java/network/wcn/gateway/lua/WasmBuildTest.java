package network.wcn.gateway.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class WasmBuildTest {
  private static final Path DIRECTORY = Path.of("src/main/wasm");

  @Test
  void theInterpreterWasBuiltFromTheSourcesBesideIt() throws IOException, NoSuchAlgorithmException {
    List<String> sums = new ArrayList<>();
    for (String name : List.of("build", "platform.h", "sandbox.c", "sources.patch", "lua.wasm")) {
      byte[] content = Files.readAllBytes(DIRECTORY.resolve(name));
      sums.add(
          Bytes.wrap(MessageDigest.getInstance("SHA-256").digest(content)).toHex() + "  " + name);
    }

    assertEquals(
        Files.readAllLines(DIRECTORY.resolve("SHA256SUMS")), sums, "run src/main/wasm/build");
  }
}
