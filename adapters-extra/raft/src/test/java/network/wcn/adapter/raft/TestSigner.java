package network.wcn.adapter.raft;

import java.util.List;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.cluster.AccountSigner;
import network.wcn.tck.cluster.TestAccount;
import org.web3j.crypto.Bip32ECKeyPair;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.MnemonicUtils;
import org.web3j.crypto.Sign;
import org.web3j.utils.Numeric;

/** Signs with the key of a development account. */
record TestSigner(ECKeyPair key) implements AccountSigner {
  static final TestSigner OWNER = of(TestAccount.OWNER);

  static TestSigner of(TestAccount account) {
    return new TestSigner(ECKeyPair.create(Numeric.toBigInt(account.privateKeyHex())));
  }

  static TestSigner number(int index) {
    return of(TestAccount.ALL.get(index));
  }

  /** Returns the first {@code count} accounts of the mnemonic "test test ... junk". */
  static List<TestSigner> derived(int count) {
    Bip32ECKeyPair master =
        Bip32ECKeyPair.generateKeyPair(MnemonicUtils.generateSeed("test ".repeat(11) + "junk", ""));
    int hard = Bip32ECKeyPair.HARDENED_BIT;
    Bip32ECKeyPair parent =
        Bip32ECKeyPair.deriveKeyPair(master, new int[] {44 | hard, 60 | hard, hard, 0});
    return IntStream.range(0, count)
        .mapToObj(index -> new TestSigner(Bip32ECKeyPair.deriveKeyPair(parent, new int[] {index})))
        .toList();
  }

  @Override
  public OperatorId account() {
    return SignedCommand.accountOf(key.getPublicKey());
  }

  @Override
  public Bytes signDigest(Bytes digest) {
    Sign.SignatureData parts = Sign.signMessage(digest.toArray(), key, false);
    return Bytes.of(parts.getR()).concat(Bytes.of(parts.getS())).concat(Bytes.of(parts.getV()));
  }
}
