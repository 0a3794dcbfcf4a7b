package io.gramme.core.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostTest {

  @ParameterizedTest
  @CsvSource({
    "shop.example, shop.example, shop.example",
    "10.0.0.7, 10.0.0.7, 10.0.0.7",
    "127.1, 127.1, 127.1",
    "::1, ::1, [::1]",
    "[::1], ::1, [::1]",
    "0:0:0:0:0:0:0:1, ::1, [::1]",
    "0:0:0:0:0:0:0:0, ::, [::]",
    "2001:DB8:0:0:1:0:0:1, 2001:db8::1:0:0:1, [2001:db8::1:0:0:1]",
    "2001:db8:0:1:1:1:1:1, 2001:db8:0:1:1:1:1:1, [2001:db8:0:1:1:1:1:1]",
    "2001:db8:0000::, 2001:db8::, [2001:db8::]",
    "::ffff:10.0.0.7, 10.0.0.7, 10.0.0.7",
    "fe80::1%eth0, fe80::1%eth0, [fe80::1%eth0]"
  })
  void normalizesAddressAndAddsBracketsInUrl(String written, String text, String inUrl) {
    Host host = new Host(written);
    assertThat(host.text()).isEqualTo(text);
    assertThat(host.inUrl()).isEqualTo(inUrl);
    assertThat(new Host(inUrl)).isEqualTo(host);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "a b",
        "::1::2",
        "1:2:3",
        "[::1",
        "::1]",
        "[shop]",
        "[10.0.0.7]",
        "10.0.0.256",
        "10.0.0.7.1",
        "10..7",
        "10.0.0.7:8098",
        "http://shop",
        "shop/",
        "fe80::1%",
        "fe80::1%a b"
      })
  void rejectsAllOtherTexts(String text) {
    assertThatThrownBy(() -> new Host(text))
        .hasMessageEndingWith("is not a host name or an IP address");
  }

  @Test
  void detectsAddressesThatOtherMachinesCannotUse() {
    assertThat(new Host("0.0.0.0").isWildcard()).isTrue();
    assertThat(new Host("[::0]").isWildcard()).isTrue();
    assertThat(new Host("10.0.0.0").isWildcard()).isFalse();
    assertThat(new Host("fe80::1%eth0").hasZone()).isTrue();
  }
}
