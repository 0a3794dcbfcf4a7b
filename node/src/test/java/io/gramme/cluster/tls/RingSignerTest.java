package io.gramme.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RingSignerTest {

  @TempDir Path data;

  private Instant now = Instant.now();
  private List<String> names = List.of("h1");

  @ParameterizedTest
  @CsvSource({"29, false", "31, true", "426, true", "-426, true"})
  void renewsEachMonthAndAfterJumpOfClock(int days, boolean renews) throws IOException {
    RingSigner signer = begun(RingKeyFile.in(data));
    X509Certificate before = stored(signer);

    now = now.plus(Duration.ofDays(days));
    signer.check();

    assertThat(!stored(signer).equals(before)).isEqualTo(renews);
    assertThat(stored(signer).getNotBefore()).isBefore(now.minus(Duration.ofDays(330)));
    assertThat(stored(signer).getNotAfter()).isAfter(now.plus(Duration.ofDays(330)));
  }

  @Test
  void renewsForNewAddress() throws Exception {
    RingSigner signer = begun(RingKeyFile.in(data));

    names = List.of("10.0.0.12");
    signer.check();

    assertThat(stored(signer).getSubjectAlternativeNames().toString()).contains("10.0.0.12");
  }

  @Test
  void keepsKeyThroughRestartUntilNodeHasLeft() throws IOException {
    RingKeyFile file = RingKeyFile.in(data);
    RingKeys keys = begun(file).keys();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.path())))
        .isEqualTo("rw-------");

    RingSigner restarted = begun(file);
    assertThat(restarted.keys()).isEqualTo(keys);
    restarted.keep(false);
    restarted.check();

    assertThat(file.path()).doesNotExist();
    assertThat(restarted.paths().key()).doesNotExist();
  }

  @Test
  void ignoresStepOfRotationThatComesLate() throws IOException {
    RingSigner signer = begun(RingKeyFile.in(data));
    RingKeys added = signer.keys().next();

    assertThat(signer.adopt(added.next())).isTrue();
    assertThat(signer.adopt(added.next())).isTrue();
    assertThat(signer.adopt(added)).isFalse();

    assertThat(RingKeyFile.in(data).read()).isEqualTo(added.next());
  }

  @Test
  void followsOnlyTheFileThatOperatorSupplies() throws IOException {
    RingKey key = RingKey.create();
    RingKey other = RingKey.create();
    Path file = Files.writeString(data.resolve("supplied"), key.text());
    RingSigner signer = begun(new RingKeyFile(file, true));
    assertThat(signer.adopt(signer.keys().next())).isFalse();

    Files.writeString(file, other.text() + "\n" + key.text());
    signer.check();

    assertThat(signer.keys().all()).containsExactly(other, key);
    assertThat(RingKeyFile.in(data).path()).doesNotExist();
  }

  private RingSigner begun(RingKeyFile file) {
    RingSigner signer =
        new RingSigner(
            new RingSigner.Settings(file, data, () -> names, Duration.ofDays(30), () -> now));
    signer.begin(new NodeId("n1"));
    return signer;
  }

  private static X509Certificate stored(RingSigner signer) throws IOException {
    Path file = signer.paths().certificate();
    return new Pem(file, Files.readString(file)).certificates().get(0);
  }
}
