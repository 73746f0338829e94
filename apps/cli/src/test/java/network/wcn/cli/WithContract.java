package network.wcn.cli;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Base class of command tests: gives each test a new in-memory smart contract. */
public abstract class WithContract {
  @TempDir protected Path directory = Path.of("");
  protected ContractFixture network = new ContractFixture();
}
