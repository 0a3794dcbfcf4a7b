package io.gramme.core.patch;

import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import io.gramme.core.patch.PatchResult.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** A change of one stored value. It keeps the content type and the metadata. */
public sealed interface Patch {

  /** The result for the value of a key. Unless it is done, the key stays as it is. */
  PatchResult applyTo(Optional<Value> value, ChangeTime time);

  /**
   * Extends the lifetime of a value. It never shortens one, and gives none to a value without.
   *
   * @param lifetime the time from now; one that is not above 0 extends nothing
   */
  record Renewal(Lifetime lifetime) implements Patch {

    /** A smaller share of the lifetime is not worth a write. */
    private static final int MIN_GAIN_DIVISOR = 10;

    @Override
    public PatchResult applyTo(Optional<Value> value, ChangeTime time) {
      return value.map(it -> PatchResult.done(ifDue(it, time))).orElse(Status.NO_VALUE.result());
    }

    /** The value with its new expiry, or the same object if that is not worth a write. */
    public Value ifDue(Value value, ChangeTime time) {
      return extended(value, time, millisOf(lifetime) / MIN_GAIN_DIVISOR);
    }

    private Value extended(Value value, ChangeTime time, long minGainMillis) {
      if (lifetime.seconds() < 1 || !(value.expiry() instanceof Expiry.At old)) return value;
      Expiry.At next = time.after(millisOf(lifetime));
      return next.millis() - old.millis() >= minGainMillis ? value.expiring(next) : value;
    }
  }

  /**
   * A JSON Merge Patch (RFC 7396).
   *
   * @param document valid by {@link JsonDocument#parse}
   * @param renewal applies to the result
   * @param maxBytes largest size of the value and of the result
   */
  record Merge(Blob document, Renewal renewal, int maxBytes) implements Patch {

    /** The largest document that a round parses. */
    public static final int MAX_BYTES = 1 << 20;

    @Override
    public PatchResult applyTo(Optional<Value> value, ChangeTime time) {
      if (value.isEmpty()) return Status.NO_VALUE.result();
      Value old = value.get();
      if (old.data().size() > maxBytes) return Status.TOO_LARGE.result();
      Optional<JsonDocument> target = plainData(old).flatMap(JsonDocument::parse);
      if (target.isEmpty()) return Status.NOT_JSON.result();
      Blob data = target.get().patched(JsonDocument.parse(document).orElseThrow()).encoded();
      if (data.size() > maxBytes) return Status.TOO_LARGE.result();
      return PatchResult.done(
          data.equals(old.data())
              ? renewal.ifDue(old, time)
              : renewal.extended(withData(old, data), time, 1));
    }
  }

  /**
   * Adds to a decimal 64-bit integer. A key without a value counts from 0.
   *
   * @param lifetime that of a value which the increment creates
   */
  record Increment(long amount, Lifetime lifetime) implements Patch {

    /** Leaves room for spaces and line ends around the longest number. */
    private static final int MAX_BYTES = 64;

    private static final Pattern INTEGER = Pattern.compile("[-+]?[0-9]+");

    /** The number in a text; empty if it has none within 64 bits. */
    public static Optional<Long> parse(Blob data) {
      if (data.size() > MAX_BYTES) return Optional.empty();
      String text = data.text().strip();
      try {
        return INTEGER.matcher(text).matches() ? Optional.of(Long.valueOf(text)) : Optional.empty();
      } catch (NumberFormatException tooLarge) {
        return Optional.empty();
      }
    }

    @Override
    public PatchResult applyTo(Optional<Value> value, ChangeTime time) {
      if (value.isEmpty()) {
        Expiry expiry = lifetime.seconds() > 0 ? time.after(millisOf(lifetime)) : Expiry.NEVER;
        return PatchResult.done(Value.text(Long.toString(amount)).expiring(expiry));
      }
      Optional<Long> number = plainData(value.get()).flatMap(Increment::parse);
      if (number.isEmpty()) return Status.NOT_INTEGER.result();
      try {
        long sum = Math.addExact(number.get(), amount);
        return PatchResult.done(withData(value.get(), Blob.utf8(Long.toString(sum))));
      } catch (ArithmeticException overflow) {
        return Status.OVERFLOW.result();
      }
    }
  }

  private static long millisOf(Lifetime lifetime) {
    return Duration.ofSeconds(lifetime.seconds()).toMillis();
  }

  /** Empty if the client has stored the value with a content encoding. */
  private static Optional<Blob> plainData(Value value) {
    for (Value.Attribute each : value.attributes())
      if (each.name().equals(Attributes.ENCODING) && !each.text().equalsIgnoreCase("identity"))
        return Optional.empty();
    return Optional.of(value.data());
  }

  private static Value withData(Value value, Blob data) {
    return new Value(value.contentType(), value.attributes(), data, value.expiry());
  }
}
