package io.gramme.redis.command;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Value;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.command.KeyCommand.Step;
import io.gramme.redis.resp.Reply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The value that a command finds, and the steps that lead from it to another one. */
record KeyState(Optional<Value> value, KeyContext context) {

  /** The bytes of a value of this type; empty without a value. */
  Optional<Blob> data(ValueType type) throws CommandException {
    if (value.isPresent() && ValueType.of(value.get()) != type)
      throw new CommandException(
          "WRONGTYPE Operation against a key holding the wrong kind of value");
    return value.map(Value::data);
  }

  Optional<Blob> string() throws CommandException {
    return data(ValueType.STRING);
  }

  Entries entries(ValueType type) throws CommandException {
    return data(type).map(data -> new Entries(type, data)).orElseGet(() -> Entries.empty(type));
  }

  long nowMillis() {
    return context.time().nowMillis();
  }

  /** The expiry of a key that is created or replaced without one. */
  Expiry defaultExpiry() {
    long seconds = context.lifetime().seconds();
    return seconds > 0 ? context.time().after(TimeUnit.SECONDS.toMillis(seconds)) : Expiry.NEVER;
  }

  /** The expiry of the value, or that of a new key. */
  Expiry keptExpiry() {
    return value.map(Value::expiry).orElseGet(this::defaultExpiry);
  }

  /**
   * The expiry that commands see. That of the bucket stands in for eviction, and must not hide from
   * a rate limit that its key has none yet.
   */
  Expiry visibleExpiry() {
    return value
        .filter(
            it ->
                it.expiry() instanceof Expiry.At at
                    && at.millis() != ValueTag.DEFAULT_EXPIRY.in(it))
        .map(Value::expiry)
        .orElse(Expiry.NEVER);
  }

  Step unchanged(Reply reply) {
    return new Step(value, reply);
  }

  Step deleted(Reply reply) {
    return new Step(Optional.empty(), reply);
  }

  /** A new string without metadata. */
  Step replaced(Blob data, Expiry expiry, Reply reply) throws CommandException {
    return stored(new Value(ValueType.STRING.contentType, List.of(), fitting(data), expiry), reply);
  }

  /** A new string without metadata, and with the {@link #keptExpiry}. */
  Step replaced(Blob data, Reply reply) throws CommandException {
    return stored(
        tagged(new Value(ValueType.STRING.contentType, List.of(), fitting(data), keptExpiry())),
        reply);
  }

  /** The value with another expiry. It exists. */
  Step expiring(Expiry expiry, Reply reply) {
    return stored(ValueTag.DEFAULT_EXPIRY.set(value.orElseThrow(), 0).expiring(expiry), reply);
  }

  Step changed(Entries entries, Reply reply) throws CommandException {
    return entries.isEmpty() ? deleted(reply) : changed(entries.type(), entries.data(), reply);
  }

  /** Other bytes with the same metadata and expiry. A malformed hash or set stays a string. */
  Step changed(ValueType type, Blob data, Reply reply) throws CommandException {
    String contentType =
        value
            .map(Value::contentType)
            .filter(it -> ValueType.named(it) == type)
            .orElse(type.contentType);
    List<Value.Attribute> attributes = value.map(Value::attributes).orElse(List.of());
    return stored(tagged(new Value(contentType, attributes, fitting(data), keptExpiry())), reply);
  }

  private Value tagged(Value next) {
    return next.expiry() instanceof Expiry.At at && !at.equals(visibleExpiry())
        ? ValueTag.DEFAULT_EXPIRY.set(next, at.millis())
        : next;
  }

  private Step stored(Value next, Reply reply) {
    return next.expiry().hasPassed(nowMillis())
        ? deleted(reply)
        : new Step(Optional.of(next), reply);
  }

  /** A value above a limit that was lowered can still shrink. */
  private Blob fitting(Blob data) throws CommandException {
    int before = value.map(it -> it.data().size()).orElse(0);
    if (data.size() <= Math.max(context.maxValueBytes(), before)) return data;
    throw CommandException.refused(
        Reason.LIMIT,
        "a string, or a whole hash or set, has at most "
            + context.maxValueBytes()
            + " bytes (gramme.http.max-value-bytes)");
  }
}
