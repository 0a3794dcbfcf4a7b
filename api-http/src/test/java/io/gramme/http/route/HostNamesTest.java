package io.gramme.http.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gramme.config.SettingRefusedException;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@Tag("cluster")
class HostNamesTest {

  private static final String LOOPBACK = "127.0.0.1";
  private static final String EVERYWHERE = "0.0.0.0";

  private static final Logger LOGGER = (Logger) LoggerFactory.getLogger(HostNames.class);

  private final AtomicLong epoch = new AtomicLong(1);
  private volatile Set<String> members = Set.of("ann.example:8098", "10.0.0.7:8098", "[::1]:8098");

  @BeforeAll
  static void keepTheConsoleReadable() {
    LOGGER.setAdditive(false);
  }

  @AfterAll
  static void restoreTheLogger() {
    LOGGER.setAdditive(true);
  }

  private HostNames at(String listensAt, String... configured) {
    return new HostNames(
        listensAt, HostNames.configured(List.of(configured)), () -> members, epoch::get);
  }

  @ParameterizedTest
  @CsvSource({
    "'', true",
    "localhost, true",
    "localhost:8098, true",
    "LocalHost., true",
    "localhost.:8098, true",
    "localhost:, true",
    "127.0.0.1, true",
    "10.1.2.3:8098, true",
    "127.0.0.1.:80, true",
    "127.1, true",
    "2130706433:8098, true",
    "[::1], true",
    "[::1]:8098, true",
    "[2001:DB8::7]:8098, true",
    "[::ffff:127.0.0.1], true",
    "[fe80::1%eth0]:8098, true",
    "shop.example, true",
    "SHOP.example.:443, true",
    "xn--bcher-kva.example, true",
    "ann.example, true",
    "ann.example:1, true",
    "evil.example, false",
    "evil.example:8098, false",
    "localhost.evil.example, false",
    "127.0.0.1.evil.example, false",
    "notlocalhost, false",
    "my.shop.example, false",
    "example, false",
    "localhost.., false",
    "., false",
    ":8098, false",
    "256.1.1.1, false",
    "1.2.3.4.5, false",
    "[bad], false",
    "[::1].evil.example, false",
    "localhost@evil.example, false",
    "evil.example#localhost, false",
    "'localhost,evil.example', false",
    "localhost:port, false",
    "localhost:123456789, false"
  })
  void servesAddressesAndKnownNames(String host, boolean isServed) {
    HostNames names = at(LOOPBACK, "Shop.Example", "bücher.example.");
    assertThat(names.serves(host)).isEqualTo(isServed);
    assertThat(names.serves(host)).as("again").isEqualTo(isServed);
    assertThat(at(EVERYWHERE, "shop.example", "bücher.example").serves(host))
        .as("on a port that others reach")
        .isEqualTo(isServed);
  }

  @Test
  void servesHostNameOfMachine() throws Exception {
    String own = InetAddress.getLocalHost().getHostName();
    HostNames names = at(LOOPBACK);
    await().until(() -> names.serves(own + ":8098"));
  }

  @ParameterizedTest
  @CsvSource({
    "db1, db1.corp.example, db1;db1.corp.example",
    "DB1.Corp.example, db1.corp.example, db1;db1.corp.example",
    "db1, localhost, db1",
    "db1, db10.example, db1",
    "db1, evil.example, db1"
  })
  void ignoresFullNameOfAnotherHost(String host, String full, String names) {
    assertThat(MachineNames.of(host, full)).containsExactlyInAnyOrder(names.split(";"));
  }

  @Test
  void servesNameOfMemberUntilItLeaves() {
    HostNames names = at(LOOPBACK);
    assertThat(names.serves("bob.example")).isFalse();
    members = Set.of("bob.example:8098");
    assertThat(names.serves("bob.example")).isTrue();
    members = Set.of();
    epoch.incrementAndGet();
    assertThat(names.serves("bob.example")).isFalse();
  }

  @Test
  void servesUnknownNamesOnPublicAddressWithoutConfiguredNames() {
    assertThat(at(EVERYWHERE).serves("balancer.example")).isTrue();
    assertThat(at("::").serves("balancer.example")).isTrue();
    assertThat(at("localhost").serves("balancer.example")).isFalse();
    assertThat(at("127.0.1.7").serves("balancer.example")).isFalse();
    assertThat(at(EVERYWHERE, "shop.example").serves("balancer.example")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {LOOPBACK, EVERYWHERE})
  void logsEachUnknownNameOnceUpToLimit(String listensAt) {
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    LOGGER.addAppender(log);
    try {
      HostNames names = at(listensAt);
      for (String host :
          List.of("a.example", "A.example:80", "a.example.", "localhost", "b.example"))
        names.serves(host);
      assertThat(log.list)
          .extracting(event -> event.getArgumentArray()[0])
          .containsExactly("a.example", "b.example");
      for (int i = 0; i < 2 * HostNames.MAX_LOGGED; i++) names.serves("x".repeat(60_000) + i);
      for (int i = 0; i < 2 * HostNames.MAX_LOGGED; i++) names.serves(i + ".example");
      assertThat(log.list).hasSize(HostNames.MAX_LOGGED);
      assertThat(log.list)
          .allSatisfy(event -> assertThat(event.getFormattedMessage()).hasSizeLessThan(600));
    } finally {
      LOGGER.detachAppender(log);
    }
  }

  @Test
  void examinesAcceptedHostOnce() {
    AtomicInteger lookups = new AtomicInteger();
    HostNames names =
        new HostNames(
            LOOPBACK,
            Set.of(),
            () -> {
              lookups.incrementAndGet();
              return members;
            },
            epoch::get);
    for (int i = 0; i < 10; i++) names.serves("ann.example:8098");
    assertThat(lookups).hasValue(1);
    for (int i = 0; i < 5_000; i++) assertThat(names.serves("10.0.0.1:" + i)).isTrue();
    assertThat(names.serves("ann.example:8098")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "*", "*.example", "shop.example:443", "https://shop.example", "a b", "-"})
  void rejectsInvalidHostNameInSettings(String name) {
    assertThatExceptionOfType(SettingRefusedException.class)
        .isThrownBy(() -> HostNames.configured(List.of(name)))
        .withMessageContaining("gramme.http.names");
  }
}
