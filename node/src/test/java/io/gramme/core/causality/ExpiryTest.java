package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class ExpiryTest {

  private static final long NOW = 1_000_000;
  private static final Value MILK = Value.text("milk");
  private static final String EXPIRING_HEX = "02c0843d0a746578742f706c61696e00046d696c6b";

  @Test
  void expiresAtEndOfLifetime() {
    Version version = created(new Expiry.After(60), HybridTime.ofMillis(NOW), VersionVector.EMPTY);
    assertThat(version.expiresMillis()).hasValue(NOW + 60_000);
    assertThat(version.hasExpired(NOW + 59_999)).isFalse();
    assertThat(version.hasExpired(NOW + 60_000)).isTrue();
  }

  @Test
  void keepsValueWithoutExpiry() {
    Version version = created(Expiry.NEVER, HybridTime.ofMillis(NOW), VersionVector.EMPTY);
    assertThat(version.expiresMillis()).isEmpty();
    assertThat(version.asOf(Long.MAX_VALUE)).isSameAs(version);
    assertThat(Siblings.of(version).asOf(Long.MAX_VALUE).isDeleted()).isFalse();
  }

  @Test
  void keepsDotTimeAndPastOfExpiredVersion() {
    VersionVector seen = VersionVector.EMPTY.with(new Dot(9, 4), HybridTime.ofMillis(3));
    Version version = created(new Expiry.After(1), HybridTime.ofMillis(NOW), seen);
    assertThat(version.asOf(NOW + 1_000))
        .isEqualTo(new Version(version.dot(), version.time(), seen, new Tombstone()));
  }

  @Test
  void rejectsVersionWithoutFixedExpiryTime() {
    assertThatThrownBy(() ->
            new Version(
                new Dot(1, 1),
                HybridTime.ZERO,
                VersionVector.EMPTY,
                MILK.expiring(new Expiry.After(1))))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void storesExpiryTimeInBytes() {
    ByteWriter out = ByteWriter.growing(32);
    Version.writePayload(MILK.expiring(new Expiry.At(NOW)), out);
    assertThat(HexFormat.of().formatHex(out.toByteArray())).isEqualTo(EXPIRING_HEX);
    assertThat(read(EXPIRING_HEX)).isEqualTo(MILK.expiring(new Expiry.At(NOW)));
    assertThat(read(EXPIRING_HEX.replace("02c0843d", "00"))).isEqualTo(MILK);
    assertThatThrownBy(() -> read(EXPIRING_HEX.replace("02c0843d", "0200")))
        .isInstanceOf(MalformedBytesException.class);
    assertThatThrownBy(() -> read(EXPIRING_HEX.replace("02c0843d", "0300")))
        .isInstanceOf(MalformedBytesException.class);
  }

  @Test
  void acceptsLifetimeUpToHundredYears() {
    assertThat(Lifetime.parse("0")).contains(Lifetime.ENDLESS);
    assertThat(Lifetime.parse("3153600000")).isPresent();
    for (String bad : new String[] {"", "-1", "+1", "1.5", "3153600001", "99999999999", "1s", "٣"})
      assertThat(Lifetime.parse(bad)).as(bad).isEmpty();
    Lifetime hour = new Lifetime(3_600);
    assertThat(Lifetime.DEFAULT.or(hour)).isEqualTo(hour);
    assertThat(Lifetime.ENDLESS.or(hour)).isEqualTo(Lifetime.ENDLESS);
    assertThat(hour.expiry()).isEqualTo(new Expiry.After(3_600));
    assertThat(Lifetime.ENDLESS.expiry()).isEqualTo(Expiry.NEVER);
  }

  private static io.gramme.core.model.Payload read(String hex) {
    return Version.readPayload(ByteReader.of(HexFormat.of().parseHex(hex)));
  }

  private static Version created(Expiry expiry, HybridTime time, VersionVector seen) {
    var write =
        new LocalRecord.Write(seen, MILK.expiring(expiry.writtenAt(time.millis())), time, 50);
    return LocalRecord.NONE.write(write, 1, () -> 7).version();
  }
}
