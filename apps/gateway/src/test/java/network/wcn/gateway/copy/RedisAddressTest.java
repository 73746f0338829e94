package network.wcn.gateway.copy;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RedisAddressTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "my_redis | | my_redis:6379 false [] -1",
        "rediss://:p%40+:x@[::1]:7/3 | other | [::1]:7 true [p@+:x] 3",
        "valkey://ada@host/ | secret | host:6379 false [ada, secret] -1",
        "redis://host:1 | secret | host:1 false [secret] -1"
      })
  void aUrlNamesServerLoginAndDatabase(String url, @Nullable String password, String expected) {
    RedisAddress address = RedisAddress.parse(url, Optional.ofNullable(password));
    assertEquals(
        expected,
        "%s %s %s %d"
            .formatted(
                address, address.usesTls(), address.credentials(), address.database().orElse(-1)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redis://:secret@host:99999",
        "redis://:%secret@host",
        "http://host",
        "redis://:secret@"
      })
  void anErrorDoesNotRepeatThePassword(String url) {
    assertThatThrownBy(() -> RedisAddress.parse(url, Optional.empty()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("secret");
  }
}
