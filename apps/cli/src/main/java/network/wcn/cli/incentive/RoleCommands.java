package network.wcn.cli.incentive;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.adapter.evm.incentive.Governance;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.ContractOptions;
import network.wcn.cli.contract.LenientAddress;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.Role;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that manage roles in our contracts. Each contract stores its own roles. */
final class RoleCommands {
  private static final String ROLES =
      "guardian, pauser, registry_manager, reward_manager or oracle.";

  private RoleCommands() {}

  /**
   * Returns our contracts in which the session's account is an admin, and fails if there are none.
   */
  static List<IncentiveContract> administered(IncentiveSession session) {
    Governance governance = session.governance();
    List<IncentiveContract> contracts =
        governance.ownContracts().stream()
            .filter(contract -> governance.hasRole(contract, Role.ADMIN, session.account()))
            .toList();
    if (contracts.isEmpty()) {
      throw IncentiveSession.explain(
          IncentiveError.MISSING_ROLE.with(session.account(), Role.ADMIN));
    }
    return contracts;
  }

  /** {@code wcn admin incentives role}. */
  @Command(name = "role", description = "Grants or revokes a role.")
  static final class SetRole implements Runnable {
    @Mixin private ChangeOptions change = new ChangeOptions();
    @Mixin private IncentiveOptions incentives = new IncentiveOptions();

    @Parameters(index = "0", paramLabel = "ROLE", description = ROLES)
    private String name = "";

    @Parameters(index = "1", paramLabel = "ADDRESS", description = "The account.")
    private OperatorId account = OperatorId.ZERO;

    @Option(names = "--revoke", description = "Revoke the role instead of granting it.")
    private boolean isRevoked;

    @Override
    public void run() {
      Role role =
          Stream.of(Role.values())
              .filter(each -> each.label().equals(name.replace('-', '_')))
              .findFirst()
              .orElseThrow(
                  () -> change.output().wrongUsage("\"" + name + "\" is not one of " + ROLES));
      if (role == Role.ADMIN) {
        throw change
            .output()
            .wrongUsage("to change the admin, use wcn admin incentives transfer-admin");
      }
      IncentiveSession.requireNonZero(change.output(), Stream.of(account));
      incentives.run(change, session -> set(session, role));
    }

    private void set(IncentiveSession session, Role role) {
      List<IncentiveContract> contracts =
          administered(session).stream().filter(role::existsIn).toList();
      if (contracts.isEmpty()) {
        throw new CommandException(
            session.account() + " administers no contract that has the role " + role.label());
      }
      if (role == Role.GUARDIAN) {
        contracts.forEach(session::requireUpToDate);
      }
      // Skip the contracts in which the role is already as requested.
      Transactions.sendToEach(
          session,
          change,
          contracts.stream()
              .filter(
                  contract -> session.governance().hasRole(contract, role, account) == isRevoked)
              .toList(),
          contract -> new IncentiveCall.SetRole(contract, role, account, !isRevoked),
          account + (isRevoked ? " loses" : " gets") + " the role " + role.label() + ".",
          new JsonObject().put("role", role.label()).put("holder", account));
    }
  }

  /** {@code wcn admin incentives roles}. */
  @Command(name = "roles", description = "Prints the roles that an account has in each contract.")
  static final class ShowRoles implements Runnable {
    @Mixin private ContractOptions options = new ContractOptions();
    @Mixin private IncentiveOptions incentives = new IncentiveOptions();

    @Parameters(
        paramLabel = "ADDRESS",
        converter = LenientAddress.class,
        description = "The account.")
    private OperatorId account = OperatorId.ZERO;

    @Override
    public void run() {
      incentives.run(options, session -> options.output().answer(roles(session.governance())));
    }

    private JsonObject roles(Governance governance) {
      JsonObject json = new JsonObject().put("account", account);
      for (IncentiveContract contract : governance.ownContracts()) {
        json.put(
            contract.label(),
            Stream.of(Role.values())
                .filter(role -> role.existsIn(contract))
                .filter(role -> governance.hasRole(contract, role, account))
                .map(Role::label)
                .toList());
      }
      return json;
    }
  }

  /** {@code wcn admin incentives transfer-admin}. */
  @Command(
      name = "transfer-admin",
      description = "Offers the admin's roles to an account. Nothing changes until it accepts.")
  static final class TransferAdmin implements Runnable {
    @Mixin private ChangeOptions change = new ChangeOptions();
    @Mixin private IncentiveOptions incentives = new IncentiveOptions();

    @Parameters(
        paramLabel = "ADDRESS",
        description = "Account of the new admin. Pass your own account to withdraw an offer.")
    private OperatorId successor = OperatorId.ZERO;

    @Override
    public void run() {
      IncentiveSession.requireNonZero(change.output(), Stream.of(successor));
      incentives.run(change, this::offer);
    }

    private void offer(IncentiveSession session) {
      List<IncentiveContract> contracts = administered(session);
      contracts.forEach(session::requireUpToDate);
      Optional<OperatorId> pending =
          Optional.of(successor).filter(id -> !id.equals(session.account()));
      Transactions.sendToEach(
          session,
          change,
          contracts.stream()
              .filter(contract -> !session.governance().pendingAdmin(contract).equals(pending))
              .toList(),
          contract -> new IncentiveCall.ProposeAdmin(contract, pending.orElse(OperatorId.ZERO)),
          pending.isEmpty()
              ? "Takes the offer of the admin's roles back."
              : "Offers the admin's roles to %s. You keep them until it runs wcn admin incentives accept-admin."
                  .formatted(successor),
          new JsonObject().put("pending_admin", pending));
    }
  }

  /** {@code wcn admin incentives accept-admin}. */
  @Command(
      name = "accept-admin",
      description = "Takes over the admin's roles that you were offered.")
  static final class AcceptAdmin implements Runnable {
    @Mixin private ChangeOptions change = new ChangeOptions();
    @Mixin private IncentiveOptions incentives = new IncentiveOptions();

    @Override
    public void run() {
      incentives.run(change, this::accept);
    }

    private void accept(IncentiveSession session) {
      Governance governance = session.governance();
      OperatorId account = session.account();
      List<IncentiveContract> ownContracts = governance.ownContracts();
      List<IncentiveContract> offered =
          ownContracts.stream()
              .filter(contract -> governance.pendingAdmin(contract).equals(Optional.of(account)))
              .toList();
      if (offered.isEmpty()
          && ownContracts.stream()
              .noneMatch(contract -> governance.hasRole(contract, Role.ADMIN, account))) {
        throw IncentiveSession.explain(IncentiveError.NOT_PENDING_ADMIN.with(account));
      }
      Transactions.sendToEach(
          session,
          change,
          offered,
          IncentiveCall.AcceptAdmin::new,
          account
              + " becomes the admin. The present one loses its roles, except oracle and guardian.",
          new JsonObject().put("admin", account));
    }
  }
}
