package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonCodecTest {

  private static final Instant NOON = Instant.parse("2026-03-01T12:00:00.250Z");

  record Order(String id, Instant placed, Optional<LocalDate> shipped, OptionalInt parcels) {}

  record EarlierOrder(String id, Date placed, Map<String, Integer> pieces) {}

  private static <T> T read(Class<T> type, String json) throws IOException {
    return Codec.json(type).decode(json.getBytes(StandardCharsets.UTF_8));
  }

  static Stream<Object> times() {
    return Stream.of(
        Instant.parse("2026-03-01T12:00:00.123456789Z"),
        LocalDate.parse("2026-03-01"),
        LocalTime.parse("12:30:15"),
        LocalDateTime.parse("2026-03-01T12:30:15"),
        OffsetTime.parse("12:30:15+05:30"),
        OffsetDateTime.parse("2026-03-01T12:30:15+05:30"),
        ZonedDateTime.parse("2026-03-01T12:30:15+01:00[Europe/Berlin]"),
        YearMonth.parse("2026-03"),
        Duration.ofMinutes(90),
        Period.ofDays(3));
  }

  @ParameterizedTest
  @MethodSource("times")
  <T> void writesTimeAsIsoTextAndReadsItUnchanged(T time) throws IOException {
    @SuppressWarnings("unchecked") // A value has its own class.
    Codec<T> codec = Codec.json((Class<T>) time.getClass());
    byte[] bytes = codec.encode(time);
    assertThat(bytes).asString(StandardCharsets.UTF_8).isEqualTo("\"" + time + "\"");
    assertThat(codec.decode(bytes)).hasToString(time.toString());
  }

  @Test
  void keepsPresentAndEmptyOptionals() throws IOException {
    Codec<List<Order>> codec = Codec.json(new TypeReference<List<Order>>() {});
    List<Order> orders =
        List.of(
            new Order("a", NOON, Optional.of(LocalDate.of(2026, 3, 2)), OptionalInt.of(2)),
            new Order("b", NOON, Optional.empty(), OptionalInt.empty()));
    assertThat(codec.decode(codec.encode(orders))).isEqualTo(orders);
  }

  @Test
  void readsADocumentWithMoreAndFewerFields() throws IOException {
    assertThat(
            read(Order.class, "{\"id\":\"a\",\"gift\":{\"to\":[1]},\"placed\":\"" + NOON + "\"}"))
        .isEqualTo(new Order("a", NOON, Optional.empty(), OptionalInt.empty()));
  }

  /** The released client uses a mapper without settings. */
  @Test
  void writesAndReadsTheBytesOfTheReleasedClient() throws IOException {
    EarlierOrder order = new EarlierOrder("\u00e4\ud83d\ude00", Date.from(NOON), Map.of("tea", 1));
    byte[] released = new ObjectMapper().writeValueAsBytes(order);
    assertThat(Codec.json(EarlierOrder.class).encode(order)).isEqualTo(released);
    assertThat(Codec.json(EarlierOrder.class).decode(released)).isEqualTo(order);
    assertThat(Codec.json(Order.class).decode(released).placed()).isEqualTo(NOON);
  }

  @Test
  void readsByteOrderMarks() throws IOException {
    assertThat(read(String.class, "\ufeff\"\u00e4\"")).isEqualTo("\u00e4");
    assertThat(Codec.json(String.class).decode("\"\u00e4\"".getBytes(StandardCharsets.UTF_16)))
        .isEqualTo("\u00e4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"F6", "C0AF", "E080AF", "EDA080"})
  void rejectsBytesThatAreNotUtf8(String hex) {
    byte[] bytes = HexFormat.of().parseHex("22C3A4" + hex + "22");
    assertThatIOException()
        .isThrownBy(() -> Codec.json(String.class).decode(bytes))
        .withMessage("the JSON is not UTF-8, at byte 4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"5 6", "null"})
  void rejectsWhatIsNotOneValue(String json) {
    assertThatIOException().isThrownBy(() -> read(Integer.class, json));
  }
}
