package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.backup.BackupReader;
import network.wcn.app.backup.BackupWriter;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.plan.Client;
import network.wcn.app.network.plan.ContractContent;
import network.wcn.app.network.plan.CustomSettings;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.ObservedNetwork;
import network.wcn.app.network.plan.SealedPlan;
import network.wcn.app.network.running.Restoration;
import network.wcn.domain.Bytes;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.usage.ClientQuota;
import network.wcn.domain.usage.Quotas;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.wire.encryption.KeySpaceAddress;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.KeySpaceSettings;
import network.wcn.wire.onchain.QuotaSettings;
import network.wcn.wire.onchain.ReleaseSettings;
import network.wcn.wire.onchain.SettingsCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restores a backup of format 1, of one machine at 127.0.0.1 with one record. */
class RestoreCommandTest {
  private static final Path FIXTURES = Path.of("src/test/resources/backup");
  private static final Path BACKUP = FIXTURES.resolve("format-1.wcn");
  private static final Path KEY = FIXTURES.resolve("owner.key");

  @TempDir private Path root;

  private Commands.Result restore(Path backup, Path key, String options) {
    return wcn(
        "network restore %s --key-file %s --rehearsal --out %s/%s%s",
        backup,
        key,
        root,
        options,
        key.startsWith(root) ? "" : " --key-space none --grant client,gateway");
  }

  private NetworkPlan restored(String name, String options) {
    String _ = restore(BACKUP, KEY, name + " " + options).done();
    // Tests treat it as a real network, although it may not check for running machines.
    assertTrue(root.resolve(name, "owner", NetworkDirectory.REHEARSAL).toFile().delete());
    return new NetworkDirectory(root.resolve(name)).read();
  }

  @Test
  void threeOfFourMachinesGetTheRecord() throws IOException {
    List<String> keys = new ArrayList<>();
    for (Machine machine :
        restored("net", "--host 192.0.2.1,192.0.2.2,192.0.2.3,192.0.2.4").machines()) {
      try (InputStream in = Files.newInputStream(root.resolve("net", machine.host(), "records"))) {
        long _ =
            new BackupReader(in)
                .read(
                    machine.account().cipher(),
                    record -> keys.add(record.recordKey().key().toUtf8()));
      }
    }
    assertEquals(List.of("greeting", "greeting", "greeting"), keys);
  }

  @Test
  void aHostThatStaysKeepsItsKeysUnlessTheOwnerWantsNewOnes() throws IOException {
    NetworkPlan lost = restored("lost", "--host 127.0.0.1");
    backUp(lost);

    NetworkPlan renewed = restoredFrom("lost", "renewed", "--new-keys --rehearsal");

    assertEquals(lost.machines(), restoredFrom("lost", "same", "--rehearsal").machines());
    assertNotEquals(lost.clientNodes(), renewed.clientNodes());
    assertNotEquals(lost.address(), renewed.address());
    assertEquals(namespaceOf(lost), namespaceOf(renewed));
  }

  @Test
  void withOnlyTheKeyNoMachineGetsTheKeysOfTheBackup() {
    assertNotEquals(
        restored("one", "--host 127.0.0.1").machines(),
        restored("two", "--host 127.0.0.1").machines());
  }

  /** Restores the backup of {@link #backUp} with the owner's directory {@code owner}. */
  private NetworkPlan restoredFrom(String owner, String out, String options) {
    String _ = restoreFrom(owner, out, options).done();
    return new NetworkDirectory(root.resolve(out)).read();
  }

  private Commands.Result restoreFrom(String owner, String out, String options) {
    return wcn(
        "network restore %1$s/all.wcn --key-file %1$s/%2$s/owner/owner.key --out %1$s/%3$s --host 127.0.0.1 %4$s",
        root, owner, out, options);
  }

  @Test
  void theDirectoryOfAnEarlierNetworkKnowsNothingAboutALaterOne() throws IOException {
    backUp(restored("lost", "--host 127.0.0.1 --base-port 31900"));
    backUp(restoredFrom("lost", "again", "--base-port 31900"));

    assertThat(restoreFrom("lost", "third", "--rehearsal").err()).contains("--key-space none");
  }

  @Test
  void aSecondRestoreOfTheSameBackupIsSentToTheDirectoryOfTheFirst() throws IOException {
    backUp(restored("lost", "--host 127.0.0.1 --base-port 31900"));
    NetworkPlan _ = restoredFrom("lost", "again", "--base-port 31900");

    assertThat(restoreFrom("lost", "third", "--rehearsal").err())
        .contains(root.resolve("again").toString(), "--key-space none");
  }

  @Test
  void aRestoreThatWasInterruptedAtItsEndIsRepeatedAsTyped() throws IOException {
    backUp(restored("lost", "--host 127.0.0.1 --base-port 31900"));
    NetworkPlan first = restoredFrom("lost", "again", "--base-port 31900");
    Files.delete(new NetworkDirectory(root.resolve("again")).planFile());
    Files.write(root.resolve("again/.unfinished"), FileTree.namesIn(root.resolve("again")));

    assertEquals(first.clients(), restoredFrom("lost", "again", "--base-port 31900").clients());
  }

  @Test
  void aRefusedRestoreIsRefusedAgain() throws IOException {
    backUp(restored("lost", "--host 127.0.0.1 --base-port 31900"));
    NetworkPlan _ = restoredFrom("lost", "again", "--base-port 31900");
    FileTree.remove(root.resolve("again"));

    assertThat(restoreFrom("lost", "again", "--base-port 31900").err())
        .contains("--key-space none");
    assertThat(restoreFrom("lost", "again", "--base-port 31900").err())
        .contains("--key-space none");
  }

  @Test
  void theDirectoryOfARehearsalDoesNotKnowWhoHasAccess() throws IOException {
    backUp(restored("lost", "--host 127.0.0.1"));
    NetworkPlan _ = restoredFrom("lost", "trial", "--rehearsal");

    assertThat(restoreFrom("trial", "again", "--base-port 31900").err())
        .contains("--key-space none");
  }

  @Test
  void aRehearsalIsNotPairedWithARealNetwork() {
    String _ = restore(BACKUP, KEY, "copy --host 127.0.0.1").done();
    String _ = wcn("network init --host 127.0.0.2 --out %s/real", root).done();

    for (String pair :
        List.of("--dir %1$s/copy --network %1$s/real", "--dir %1$s/real --network %1$s/copy")) {
      assertThat(wcn("network key-space add eu --client client " + pair, root).err())
          .contains("is a rehearsal");
    }
  }

  @Test
  void clientsThatWereGrantedAgainAfterTheBackupKeepTheirFiles() throws IOException {
    Client shop = Client.of(SecretKey.random());
    Client blog = Client.of(SecretKey.random()).withAccess(false);
    NetworkPlan plan =
        restored("lost", "--host 127.0.0.1").withClient("shop", shop).withClient("blog", blog);
    backUp(plan);
    NetworkPlan later = plan.withClient("shop", shop.renewed()).withClient("blog", blog.renewed());
    ContractView view = ContractContent.genesis(later, 1).view();
    new NetworkDirectory(root.resolve("lost"))
        .saveView(new ViewBackup(plan.address(), withNextVersion(view)));

    assertEquals(later.clients(), restoredFrom("lost", "again", "--rehearsal").clients());
  }

  @Test
  void aDirectoryThatHasMissedAnotherAdministratorsGrantIsRefused() throws IOException {
    backUp(restored("lost", "--host 127.0.0.1").withClient("shop", Client.of(SecretKey.random())));

    assertThat(restoreFrom("lost", "again", "--rehearsal").err())
        .contains("that this directory has not seen");
  }

  private static ContractView withNextVersion(ContractView view) {
    return new ContractView(
        view.owner(),
        view.settings(),
        view.operatorSlots(),
        view.keyspaces(),
        view.keyspaceVersion(),
        view.migration(),
        view.maintenance(),
        view.version().add(BigInteger.ONE));
  }

  @Test
  void aGatewayThatIsGrantedAgainGetsANewPassword() throws IOException {
    NetworkPlan plan = restored("net", "--host 192.0.2.1");
    Path settings = root.resolve("net/192.0.2.1/gateway.env");
    String password =
        Files.readAllLines(settings).stream()
            .filter(line -> line.startsWith("GATEWAY_PASSWORD="))
            .findAny()
            .orElseThrow();

    new NetworkDirectory(root.resolve("net"))
        .save(plan.withClient("gateway", plan.client("gateway").orElseThrow().renewed()));

    assertThat(settings).content().contains("GATEWAY_PASSWORD=").doesNotContain(password);
  }

  private static Optional<SecretKey> namespaceOf(NetworkPlan plan) {
    return plan.client("client").flatMap(Client::namespace);
  }

  /**
   * Restores the fixture again, with the directory {@code lost}, whose view lists these clients.
   */
  private ObservedNetwork restoredWith(NetworkPlan latest) throws IOException {
    new NetworkDirectory(root.resolve("lost"))
        .saveView(
            new ViewBackup(
                NetworkPlan.random().address(), ContractContent.genesis(latest, 1).view()));
    String _ =
        restore(
                root.resolve("all.wcn"),
                root.resolve("lost/owner/owner.key"),
                "again --host 127.0.0.1")
            .done();
    return ObservedNetwork.of(
        savedView("again"), new NetworkDirectory(root.resolve("again")).read());
  }

  private void backUp(NetworkPlan plan) throws IOException {
    new BackupWriter(
            Files.newOutputStream(root.resolve("all.wcn")),
            ContractContent.genesis(plan, 1),
            plan.owner().cipher(),
            Instant.EPOCH)
        .finish();
  }

  @Test
  void aClientThatWasRevokedAfterTheBackupStaysRevoked() throws IOException {
    Client shop = Client.of(SecretKey.random());
    Client blog = Client.of(SecretKey.random());
    NetworkPlan plan =
        restored("lost", "--host 127.0.0.1").withClient("shop", shop).withClient("blog", blog);
    backUp(plan);

    ObservedNetwork again =
        restoredWith(
            plan.withClient("shop", shop.withAccess(false)).withClient("blog", blog.renewed()));

    assertThat(again.clientNames()).containsExactlyInAnyOrder("client", "gateway", "blog");
    assertThat(again.listedClients())
        .contains(plan.client("client").orElseThrow().peer())
        .doesNotContain(shop.peer(), blog.peer());
  }

  @Test
  void aClientThatWasGrantedAfterTheBackupKeepsItsFile() throws IOException {
    NetworkPlan plan = restored("lost", "--host 127.0.0.1");
    backUp(plan);
    Client shop = Client.of(SecretKey.random());

    ObservedNetwork again = restoredWith(plan.withClient("shop", shop));

    assertThat(again.plan().client("shop")).contains(shop);
    assertThat(again.listedClients()).contains(shop.peer());
  }

  @Test
  void anOwnersKeyThatWasRotatedAfterTheBackupControlsNothing() throws IOException {
    NetworkPlan plan = restored("lost", "--host 127.0.0.1");
    backUp(plan);
    NetworkPlan rotated = plan.withOwner(Machine.Account.random());
    NetworkDirectory lost = new NetworkDirectory(root.resolve("lost"));
    lost.saveView(
        new ViewBackup(NetworkPlan.random().address(), ContractContent.genesis(rotated, 1).view()));
    lost.writeKey("old", plan.owner());
    Path backup = root.resolve("all.wcn");
    assertThat(restore(backup, lost.keyFile("old"), "again --host 127.0.0.1").err())
        .contains("must be the key of " + rotated.owner());
    lost.save(rotated);

    String _ = restore(backup, lost.keyFile("old"), "again --host 127.0.0.1").done();

    assertEquals(rotated.owner().id(), savedView("again").owner());
    assertThat(SealedPlan.open(savedView("again"), plan.owner())).isEmpty();
    assertThat(new NetworkDirectory(root.resolve("again")).keyFile(plan.owner().id().toString()))
        .exists();

    Files.writeString(root.resolve("lost/owner/superseded"), root.resolve("again").toString());
    String _ =
        restore(
                backup,
                lost.keyFile("old"),
                "third --host 127.0.0.1 --key-space none --grant client")
            .done();

    assertEquals(rotated.owner().id(), savedView("third").owner());
  }

  @Test
  void aMachineThatWasSwappedOutAfterTheBackupPassesOnNoKey() throws IOException {
    NetworkPlan plan = restored("lost", "--host 127.0.0.1");
    backUp(plan);
    Machine successor =
        plan.machines().getFirst().withIdentity(Machine.Account.random(), Machine.Keys.random());

    assertThat(restoredWith(plan.withMachines(List.of(successor))).plan().machines())
        .containsExactly(successor);
  }

  @Test
  void aChildNetworkKeepsAParentThatItHasAcceptedSinceTheBackup() throws IOException {
    NetworkPlan plan = restored("lost", "--host 127.0.0.1");
    KeySpaceRegistry parents =
        new KeySpaceRegistry(
            List.of(new KeySpaceRegistry.Entry("eu", Namespace.SHARED, Bytes.utf8("sealed"))));
    ContractView lost = savedView("lost");
    new NetworkDirectory(root.resolve("lost"))
        .saveView(
            new ViewBackup(
                plan.address(),
                lost.withSettings(KeySpaceSettings.withParents(lost.settings(), parents))));

    String _ =
        restore(BACKUP, root.resolve("lost/owner/owner.key"), "again --host 127.0.0.1").done();

    assertEquals(parents, KeySpaceSettings.parentsIn(savedView("again").settings()));
  }

  @Test
  void withOnlyTheKeyTheOwnerNamesTheKeySpacesAndNoOldClientFileWorks() throws IOException {
    NetworkPlan plan = restored("lost", "--host 127.0.0.1");
    backUp(plan);
    assertThat(
            restore(
                    root.resolve("all.wcn"),
                    Files.copy(KEY, root.resolve("copy.key")),
                    "again --host 127.0.0.1")
                .err())
        .contains("--key-space none");

    String _ =
        restore(
                root.resolve("all.wcn"),
                root.resolve("copy.key"),
                "again --host 127.0.0.1 --key-space eu=client --grant client,gateway")
            .done();

    ObservedNetwork again = ObservedNetwork.of(savedView("again"), plan);
    assertThat(again.listedClients())
        .hasSize(2)
        .doesNotContainAnyElementsOf(plan.clients().values().stream().map(Client::peer).toList());
    Namespace namespace = Namespace.ofKey(namespaceOf(plan).orElseThrow().publicKey());
    assertThat(
            KeySpaceSettings.in(again.view().settings()).refusalOf(namespace, /* isRead= */ true))
        .isPresent();
  }

  @Test
  void withOnlyTheKeyANamespaceStaysClosedUnlessTheOwnerNamesItsClient() throws IOException {
    SecretKey leaked = SecretKey.random();
    NetworkPlan plan = restored("lost", "--host 127.0.0.1").withClient("shop", Client.of(leaked));
    backUp(plan);
    Path backup = root.resolve("all.wcn");
    Path copy = Files.copy(KEY, root.resolve("copy.key"));
    String options = "again --host 127.0.0.1 --key-space none";
    assertThat(restore(backup, copy, options).err()).contains("--grant", "client,gateway,shop");
    assertThat(restore(backup, copy, options + " --grant shpo").err()).contains("Pass --grant");

    String _ = restore(backup, copy, options + " --grant client,gateway").done();

    ObservedNetwork again = ObservedNetwork.of(savedView("again"), plan);
    assertThat(again.clientNames()).containsExactly("client", "gateway");
    assertThat(again.isClosed(leaked)).isTrue();
  }

  @Test
  void theOutdatedRecordsOfANamespaceThatHasMovedAreLeftOut() throws IOException {
    String options = "net --host 127.0.0.1 --json --key-space eu=client,eu=gateway";

    assertEquals(0, restore(BACKUP, KEY, options).json().get("records").asInt());
  }

  @Test
  void withOnlyTheKeyNoPasswordThatWasSetByHandIsInForce() throws IOException {
    NetworkPlan plan = restored("lost", "--host 127.0.0.1");
    Map<String, String> entries =
        Map.of(
            "gateway.env:GATEWAY_USERS_FILE",
            "users.json",
            "users.json",
            "{}",
            "node.env:LOG_LEVEL",
            "debug");
    backUp(
        plan.withCustomSettings(
            Map.of(plan.machines().getFirst().account().id(), new CustomSettings(entries))));
    Files.delete(root.resolve("lost/owner/view"));

    NetworkPlan again =
        restoredFrom("lost", "again", "--rehearsal --key-space none --grant client,gateway");

    assertThat(again.customSettingsOf(again.machines().getFirst()).entries())
        .containsOnlyKeys("users.json", "node.env:LOG_LEVEL");
  }

  @Test
  void theVotersAreNotRestoredFromAViewThatIsOlderThanTheOwners() throws IOException {
    NetworkPlan plan = restored("net", "--host 127.0.0.1");
    Path export = Files.copy(root.resolve("net/owner/view"), root.resolve("export"));
    new NetworkDirectory(root.resolve("net"))
        .saveView(new ViewBackup(plan.address(), withNextVersion(savedView("net"))));

    assertThat(wcn("admin import %s --config %s/net/owner/network.json --yes", export, root).err())
        .contains("Import " + root.resolve("net/owner/view") + " instead");
  }

  @Test
  void aRehearsalSchedulesNoBackups() throws IOException {
    NetworkPlan plan = restored("lost", "--host 127.0.0.1");
    plan =
        plan.withCustomSettings(
            Map.of(
                plan.machines().getFirst().account().id(),
                new CustomSettings(Map.of("backup.env:NETWORK_BACKUP_TO", "/backups"))));
    backUp(plan);

    assertThat(restoredWith(plan).plan().customSettings().values())
        .noneMatch(CustomSettings::schedulesBackups);
  }

  @Test
  void theViewOfAFinalizedNetworkNamesNoClient() {
    NetworkPlan plan =
        restored("one", "--host 127.0.0.1")
            .withClient("secret-shop", Client.of(SecretKey.random()));

    assertThat(ContractContent.genesis(plan, 1).encode().toHex())
        .doesNotContain(Bytes.utf8("secret-shop").toHex());
  }

  @Test
  void aRestoredNetworkKeepsItsQuotas() {
    NetworkPlan plan = restored("one", "--host 127.0.0.1");
    ClientQuota limited =
        SealedPlan.quotas(plan, SettingsCodec.encode(NetworkSettings.DEFAULTS))
            .clients()
            .getFirst()
            .withLimits(1000, 50);
    NetworkReleases finalized = NetworkReleases.NONE.finalizing(new Release(0, 7, 0));
    KeySpaceRegistry keySpaces = KeySpaceRegistry.EMPTY.withPending("eu", limited.namespace());
    ContractView lost =
        ContractContent.genesis(
                plan,
                1,
                NetworkSettings.DEFAULTS,
                new Quotas(List.of(limited)),
                finalized,
                keySpaces,
                machine -> ContractContent.operator(plan, machine))
            .view();

    ContractView restored =
        new Restoration(ObservedNetwork.of(lost, plan), plan, 1, false).genesis().view();

    assertThat(QuotaSettings.in(restored.settings(), plan.clusterKey()).clients())
        .contains(limited);
    assertThat(ReleaseSettings.in(restored.settings())).isEqualTo(finalized);
    assertThat(KeySpaceSettings.in(restored.settings())).isEqualTo(keySpaces);
  }

  @Test
  void aFileThatIsChangedOrCutOffAnywhereLeavesNoFolder() throws IOException {
    byte[] whole = Files.readAllBytes(BACKUP);
    for (int at = whole.length - 1; at >= 0; at -= 97) {
      byte[] changed = whole.clone();
      changed[at] ^= 1;
      for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, at))) {
        assertThat(
                restore(Files.write(root.resolve("damaged"), damaged), KEY, "net --host 192.0.2.1")
                    .err())
            .contains("was not restored: it is");
        assertThat(root.resolve("net/192.0.2.1")).doesNotExist();
      }
    }
  }

  private String scheduled(String day, String network, byte[] content) throws IOException {
    String name = day + "T000000Z-0x" + network.repeat(40) + ".wcn";
    Files.write(root.resolve(name), content);
    Files.createFile(root.resolve(name + ".verified"));
    return name;
  }

  @Test
  void aFolderWithBackupsOfTwoNetworksIsRefused() throws IOException {
    String first = scheduled("20200101", "1", Files.readAllBytes(BACKUP));
    String second = scheduled("20200102", "2", Files.readAllBytes(BACKUP));
    assertThat(restore(root, KEY, "net --host 192.0.2.1").err())
        .contains("several networks", first, second);
  }

  @Test
  void aBackupFromTheFutureIsNotTakenForTheNewest() throws IOException {
    String name = scheduled("29990101", "1", Files.readAllBytes(BACKUP));
    assertThat(restore(root, KEY, "net --host 192.0.2.1").err())
        .contains(name + " is dated in the future");
  }

  @Test
  void aNewestBackupThatIsDamagedIsNamed() throws IOException {
    String name = scheduled("20200101", "1", Arrays.copyOf(Files.readAllBytes(BACKUP), 100));
    assertThat(restore(root, KEY, "net --host 192.0.2.1").err()).contains(name, "it is damaged");
  }

  @Test
  void anotherKeyIsToldFromDamage() throws IOException {
    Path other =
        Files.writeString(root.resolve("other.key"), Machine.Account.random().privateKey());
    assertThat(restore(BACKUP, other, "net --host 192.0.2.1").err())
        .contains("it needs the key of " + Machine.Account.read(KEY).id());
  }

  @Test
  void afterTheBootstrapTheOwnersCopiesNeitherBootstrapNorAwaitRecords() throws IOException {
    NetworkPlan plan = restored("net", "--kubernetes --create-namespace");
    NetworkDirectory directory = new NetworkDirectory(root.resolve("net"));
    Path folder = directory.folder(plan.machines().getFirst());
    assertThat(folder.resolve("awaits-records")).exists();
    assertThat(folder.resolve("voter.env")).content().contains("RAFT_GENESIS");

    assertTrue(directory.endBootstrap());

    assertThat(folder.resolve("awaits-records")).doesNotExist();
    assertThat(folder.resolve("records")).doesNotExist();
    assertThat(folder.resolve("voter.env"))
        .content()
        .contains("RAFT_VOTERS")
        .doesNotContain("RAFT_GENESIS");
    assertFalse(directory.endBootstrap());
  }

  @Test
  void aRestoreThatWasKilledCanBeRepeatedAndLeavesNothingBehind() throws IOException {
    Path left = Files.createDirectories(root.resolve("net/.scratch-wcn-1"));
    Files.writeString(left.resolve("192.0.2.1"), "half");

    NetworkPlan _ = restored("net", "--host 192.0.2.1");

    assertThat(FileTree.namesIn(root.resolve("net")))
        .containsExactlyInAnyOrder(
            "192.0.2.1", "owner", "clients", "client.json", "gateway-ca.pem");
  }

  @Test
  void aKeySpaceThatWasRegisteredAfterTheBackupKeepsItsNamespace() throws IOException {
    NetworkPlan plan = restored("lost", "--host 127.0.0.1");
    Bytes address =
        new KeySpaceAddress(NetworkPlan.random().clusterKey(), List.of()).seal(plan.clusterKey());
    KeySpaceRegistry registry =
        KeySpaceRegistry.EMPTY
            .withPending("eu", Namespace.SHARED)
            .withAddress("eu", Namespace.SHARED, address);
    ContractView lost = savedView("lost");
    new NetworkDirectory(root.resolve("lost"))
        .saveView(
            new ViewBackup(
                plan.address(),
                lost.withSettings(KeySpaceSettings.appliedTo(lost.settings(), registry))));

    Commands.Result result =
        restore(BACKUP, root.resolve("lost/owner/owner.key"), "again --host 127.0.0.1");

    assertThat(result.err()).contains("stays closed until you repeat key-space add eu");
    assertThat(KeySpaceSettings.in(savedView("again").settings())).isEqualTo(registry.restored());
    assertThat(ReleaseSettings.in(savedView("again").settings()).isNative())
        .as("clients treat the key space's hashes as atomic keys")
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({"asia, eu", "eu, eu-removed"})
  void aKeySpaceThatWasRemovedAfterTheBackupIsRestoredApartFromLaterOnes(
      String laterName, String restoredName) throws IOException {
    NetworkPlan plan = restored("lost", "--host 127.0.0.1");
    Bytes address =
        new KeySpaceAddress(NetworkPlan.random().clusterKey(), List.of()).seal(plan.clusterKey());
    var removed = new KeySpaceRegistry.Entry("eu", Namespace.SHARED, address);
    var later = new KeySpaceRegistry.Entry(laterName, new Namespace(plan.owner().id(), 1), address);
    ContractView empty = savedView("lost");
    new NetworkDirectory(root.resolve("lost"))
        .saveView(new ViewBackup(plan.address(), viewWith(empty, later)));
    Path file = root.resolve("registered.wcn");
    new BackupWriter(
            Files.newOutputStream(file),
            new ViewBackup(NetworkPlan.random().address(), viewWith(empty, removed)),
            plan.owner().cipher(),
            Instant.EPOCH)
        .finish();

    Commands.Result result =
        restore(file, root.resolve("lost/owner/owner.key"), "again --host 127.0.0.1");

    assertThat(result.err()).contains("key-space add " + restoredName + ",");
    assertThat(KeySpaceSettings.in(savedView("again").settings()))
        .isEqualTo(
            new KeySpaceRegistry(
                    List.of(
                        new KeySpaceRegistry.Entry(restoredName, Namespace.SHARED, address), later))
                .restored());
  }

  private static ContractView viewWith(ContractView view, KeySpaceRegistry.Entry entry) {
    return view.withSettings(
        KeySpaceSettings.appliedTo(view.settings(), new KeySpaceRegistry(List.of(entry))));
  }

  private ContractView savedView(String name) throws IOException {
    return ViewBackup.decode(Bytes.wrap(Files.readAllBytes(root.resolve(name, "owner/view"))))
        .view();
  }

  @Test
  void aBackupOfEitherModeIsRestoredIntoFilesOfTheNewestFormat() throws IOException {
    assertThat(
            wcn(
                    "network restore %1$s/format-2.wcn --key-file %1$s/format-2.key --key-space none --grant client --rehearsal --host 192.0.2.1 --out %2$s/net",
                    FIXTURES, root)
                .done())
        .contains("contain 1 records");
    NetworkPlan _ = restored("unfinalized", "--host 192.0.2.1");

    assertThat(Files.readAllBytes(root.resolve("net/192.0.2.1/records")))
        .startsWith(Bytes.utf8("WCNNET\2").toArray());
    assertThat(Files.readAllBytes(root.resolve("unfinalized/192.0.2.1/records")))
        .startsWith(Bytes.utf8("WCNNET\2").toArray());
  }

  @Test
  void aBackupThatIsFinalizedAtALaterReleaseIsRefused() throws IOException {
    NetworkPlan plan = restored("net", "--host 127.0.0.1");
    ContractView view = savedView("net");
    ContractView later =
        view.withSettings(
            ReleaseSettings.appliedTo(
                view.settings(), NetworkReleases.NONE.finalizing(new Release(99, 0, 0))));
    Path file = root.resolve("later.wcn");
    new BackupWriter(
            Files.newOutputStream(file),
            new ViewBackup(plan.address(), later),
            plan.owner().cipher(),
            Instant.EPOCH)
        .finish();

    assertThat(restore(file, KEY, "again --host 127.0.0.1").err()).contains("needs release 99.0.0");
  }
}
