package com.example.chain;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.SlotMask;

/**
 * Writes and reads blocks as words. Block 0 is the genesis, and each later one is a transaction.
 */
final class BlockText {
  private final Iterator<String> words;

  record Transaction(OperatorId caller, long unixSeconds, ContractCall call) {}

  BlockText(String block) {
    words = List.of(block.split(" ", -1)).iterator();
  }

  static String of(Genesis genesis) {
    return join(genesis.owner(), text(genesis.settings()))
        + genesis.operators().stream()
            .map(operator -> " " + text(operator))
            .collect(Collectors.joining());
  }

  static String of(Transaction transaction) {
    return join(transaction.caller(), transaction.unixSeconds(), text(transaction.call()));
  }

  private static String text(ContractCall call) {
    return switch (call) {
      case ContractCall.StartMigration(KeyspaceSpec keyspace) ->
          join("startMigration", text(keyspace));
      case ContractCall.ForceMigration(KeyspaceSpec keyspace) ->
          join("forceMigration", text(keyspace));
      case ContractCall.CompleteMigration(long id) -> join("completeMigration", id);
      case ContractCall.AbortMigration(long id) -> join("abortMigration", id);
      case ContractCall.AddNodeOperator(OperatorEntry operator) ->
          join("addNodeOperator", text(operator));
      case ContractCall.UpdateNodeOperatorData(OperatorId id, Bytes data) ->
          join("updateNodeOperatorData", id, data.toHex());
      case ContractCall.RemoveNodeOperator(OperatorId id) -> join("removeNodeOperator", id);
      case ContractCall.SetMaintenance(boolean isOn) -> join("setMaintenance", isOn);
      case ContractCall.UpdateSettings(ContractSettings settings) ->
          join("updateSettings", text(settings));
      case ContractCall.TransferOwnership(OperatorId owner) -> join("transferOwnership", owner);
      case ContractCall.AcceptOwnership() -> "acceptOwnership";
      case ContractCall.RenounceOwnership() -> "renounceOwnership";
    };
  }

  private static String text(KeyspaceSpec keyspace) {
    return join(keyspace.operators().bits(), keyspace.replicationStrategy());
  }

  private static String text(OperatorEntry operator) {
    return join(operator.id(), operator.data().toHex());
  }

  private static String text(ContractSettings settings) {
    return join(settings.maxOperatorDataBytes(), settings.minOperators(), settings.extra().toHex());
  }

  private static String join(Object... parts) {
    return Stream.of(parts).map(String::valueOf).collect(Collectors.joining(" "));
  }

  Genesis genesis() {
    OperatorId owner = account();
    ContractSettings settings = settings();
    List<OperatorEntry> operators = new ArrayList<>();
    while (words.hasNext()) {
      operators.add(operator());
    }
    return new Genesis(owner, settings, operators);
  }

  Transaction transaction() {
    return new Transaction(account(), number(), call(words.next()));
  }

  private ContractCall call(String name) {
    return switch (name) {
      case "startMigration" -> new ContractCall.StartMigration(keyspace());
      case "forceMigration" -> new ContractCall.ForceMigration(keyspace());
      case "completeMigration" -> new ContractCall.CompleteMigration(number());
      case "abortMigration" -> new ContractCall.AbortMigration(number());
      case "addNodeOperator" -> new ContractCall.AddNodeOperator(operator());
      case "updateNodeOperatorData" -> new ContractCall.UpdateNodeOperatorData(account(), bytes());
      case "removeNodeOperator" -> new ContractCall.RemoveNodeOperator(account());
      case "setMaintenance" -> new ContractCall.SetMaintenance(Boolean.parseBoolean(words.next()));
      case "updateSettings" -> new ContractCall.UpdateSettings(settings());
      case "transferOwnership" -> new ContractCall.TransferOwnership(account());
      case "acceptOwnership" -> new ContractCall.AcceptOwnership();
      case "renounceOwnership" -> new ContractCall.RenounceOwnership();
      default -> throw new IllegalArgumentException("unknown call " + name);
    };
  }

  private KeyspaceSpec keyspace() {
    return new KeyspaceSpec(new SlotMask(new BigInteger(words.next())), (int) number());
  }

  private OperatorEntry operator() {
    return new OperatorEntry(account(), bytes());
  }

  private ContractSettings settings() {
    return new ContractSettings((int) number(), (int) number(), bytes());
  }

  private OperatorId account() {
    return OperatorId.parse(words.next());
  }

  private Bytes bytes() {
    return Bytes.fromHex(words.next());
  }

  private long number() {
    return Long.parseLong(words.next());
  }
}
