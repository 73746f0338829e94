package network.wcn.cli.contract;

import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.keyspace.Labels;
import picocli.CommandLine.Option;

/** Command-line options that say where an operator runs and to whom it belongs. */
public final class LabelOptions {
  @Option(
      names = "--region",
      paramLabel = "REGION",
      description =
          "Region in which the operator's servers run, such as eu or us-east; \"\" for none.")
  private Optional<String> region = Optional.empty();

  @Option(
      names = "--organization",
      paramLabel = "NAME",
      description =
          "Organization that runs the operator. Use the same name for all operators of one"
              + " company; \"\" for none.")
  private Optional<String> organization = Optional.empty();

  public boolean isGiven() {
    return region.isPresent() || organization.isPresent();
  }

  /** Returns {@code old} with what is given. */
  public Labels applyTo(Labels old, ContractOptions contract) {
    return contract.output().checked(() -> applyTo(old));
  }

  /**
   * Does the same for a command without a contract.
   *
   * @throws IllegalArgumentException if an option holds no label
   */
  public Labels applyTo(Labels old) {
    return new Labels(
        region.map(Labels::parseRegion).orElse(old.region()),
        organization.orElse(old.organization()));
  }

  /**
   * Returns the labels in a node's settings, {@code REGION} and {@code ORGANIZATION}. Where a
   * variable holds no valid label, that of {@code old} stays.
   */
  public static Labels ofNode(ContractOptions contract, Labels old) {
    return new Labels(
        variable(contract, "REGION", text -> new Labels(Labels.parseRegion(text), ""))
            .orElse(old)
            .region(),
        variable(contract, "ORGANIZATION", text -> new Labels("", text))
            .orElse(old)
            .organization());
  }

  /** A node takes any text as its organization, so one that is no label must not stop a command. */
  private static Optional<Labels> variable(
      ContractOptions contract, String name, Function<String, Labels> parser) {
    try {
      return Optional.of(contract.variable(name).map(parser).orElse(Labels.NONE));
    } catch (IllegalArgumentException e) {
      contract.output().note("Warning: " + name + " is left out: " + e.getMessage());
      return Optional.empty();
    }
  }
}
