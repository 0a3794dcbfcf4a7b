package io.gramme.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkTest {

  @ParameterizedTest
  @CsvSource({
    "10.1.0.0/16, 10.1.255.3, true",
    "10.1.0.0/16, 10.2.0.1, false",
    "10.1.2.3/12, 10.15.0.1, true",
    "10.1.2.3/12, 10.16.0.1, false",
    "10.1.2.3, 10.1.2.3, true",
    "10.1.2.3, 10.1.2.4, false",
    "0.0.0.0/0, 10.1.2.3, true",
    "0.0.0.0/0, ::1, false",
    "fd00::/8, fd12::1, true",
    "fd00::/8, fe80::1, false",
  })
  void containsAddressesWithItsPrefix(String network, String address, boolean isContained)
      throws UnknownHostException {
    assertThat(Network.parse(network).orElseThrow().contains(InetAddress.getByName(address)))
        .isEqualTo(isContained);
  }

  @ParameterizedTest
  @CsvSource({"10.1.2.3/16, 10.1.0.0/16", "10.1.2.3, 10.1.2.3/32", "FD00:0::/8, fd00::/8"})
  void writesShortestText(String text, String written) {
    Network network = Network.parse(text).orElseThrow();
    assertThat(network).hasToString(written);
    assertThat(Network.parse(written)).contains(network);
  }

  /** A name would need a lookup. */
  @ParameterizedTest
  @ValueSource(
      strings = {"", "localhost", "10.1", "10.1.0.0/33", "10.1.0.0/", "10.1.0.0/-1", "::/129", "a"})
  void rejectsOtherTexts(String text) {
    assertThat(Network.parse(text)).isEmpty();
  }
}
