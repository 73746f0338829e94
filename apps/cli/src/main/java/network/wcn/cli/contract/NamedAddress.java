package network.wcn.cli.contract;

import network.wcn.domain.identity.OperatorId;
import picocli.CommandLine.ITypeConverter;

/**
 * Marks an option whose address gets neither money nor a role, so that a wrong checksum is only
 * warned of. Without this converter, {@link TypingMistakes} refuses one.
 */
public final class NamedAddress implements ITypeConverter<OperatorId> {
  @Override
  public OperatorId convert(String text) throws Exception {
    return OptionTypes.reader(OperatorId::parse).convert(text);
  }
}
