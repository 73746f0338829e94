import java.nio.file.Path;
import network.wcn.anvil.NpmPackages;

/** Downloads the chain of a devnet into the checkout that is named, for a run without a network. */
void main(String[] arguments) {
  NpmPackages.anvil(Path.of(arguments[0]));
}
