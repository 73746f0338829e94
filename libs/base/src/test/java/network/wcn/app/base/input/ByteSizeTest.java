package network.wcn.app.base.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ByteSizeTest {
  @ParameterizedTest
  @CsvSource({
    "17,17,17 B",
    "1kb,1000,1.0 kB",
    "500M,500000000,500.0 MB",
    "1.5 GB,1500000000,1.5 GB",
    "10GiB,10737418240,10.7 GB",
    "2Ki,2048,2.0 kB"
  })
  void decimalAndBinaryUnitsAreRead(String text, long bytes, String shown) {
    assertThat(ByteSize.parse(text)).contains(bytes);
    assertEquals(shown, ByteSize.format(bytes));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "GB", "-1", "1,5GB", "5iB", "1e9", "99999PB"})
  void anythingElseIsNoSize(String text) {
    assertThat(ByteSize.parse(text)).isEmpty();
  }
}
