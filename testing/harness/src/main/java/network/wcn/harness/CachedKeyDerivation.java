package network.wcn.harness;

import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.SecretKeyFactorySpi;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that caches the results of the JDK's PBKDF2. A derivation is designed to take
 * about a second, and tests open the same encrypted file many times.
 */
public final class CachedKeyDerivation implements BeforeAllCallback, AfterAllCallback {
  private static final String PROVIDER = "CachedKeyDerivation";
  private static final String ALGORITHM = "PBKDF2WithHmacSHA256";
  private static final Map<Inputs, SecretKey> KEYS = new ConcurrentHashMap<>();

  private record Inputs(String password, String salt, int iterations, int bits) {}

  @Override
  public void beforeAll(ExtensionContext context) {
    Security.insertProviderAt(new CachingProvider(), 1);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    Security.removeProvider(PROVIDER);
  }

  private static final class CachingProvider extends Provider {
    private static final long serialVersionUID = 1;

    CachingProvider() {
      super(PROVIDER, "1", "PBKDF2 with a cache, for tests");
      putService(
          new Service(
              this, "SecretKeyFactory", ALGORITHM, CachingFactory.class.getName(), null, null) {
            @Override
            public Object newInstance(Object parameter) throws NoSuchAlgorithmException {
              return new CachingFactory(
                  SecretKeyFactory.getInstance(ALGORITHM, Security.getProvider("SunJCE")));
            }
          });
    }
  }

  private static final class CachingFactory extends SecretKeyFactorySpi {
    private final SecretKeyFactory jdk;

    CachingFactory(SecretKeyFactory jdk) {
      this.jdk = jdk;
    }

    @Override
    protected SecretKey engineGenerateSecret(KeySpec keySpec) throws InvalidKeySpecException {
      PBEKeySpec spec = (PBEKeySpec) keySpec;
      Inputs inputs =
          new Inputs(
              new String(spec.getPassword()),
              HexFormat.of().formatHex(spec.getSalt()),
              spec.getIterationCount(),
              spec.getKeyLength());
      SecretKey key = KEYS.get(inputs);
      if (key == null) {
        key = new SecretKeySpec(jdk.generateSecret(spec).getEncoded(), ALGORITHM);
        KEYS.put(inputs, key);
      }
      return key;
    }

    @Override
    protected KeySpec engineGetKeySpec(SecretKey key, Class<?> type)
        throws InvalidKeySpecException {
      return jdk.getKeySpec(key, type);
    }

    @Override
    protected SecretKey engineTranslateKey(SecretKey key) throws InvalidKeyException {
      return jdk.translateKey(key);
    }
  }
}
