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
record KeyState(Optional<Draft> value, KeyContext context) {

  /** The content of a value of this type; empty without a value. */
  private Optional<Content> content(ValueType type) throws CommandException {
    if (value.isPresent() && value.get().content().type() != type)
      throw new CommandException(
          "WRONGTYPE Operation against a key holding the wrong kind of value");
    return value.map(Draft::content);
  }

  Optional<Blob> string() throws CommandException {
    return content(ValueType.STRING).map(Content::data);
  }

  /** The string; an empty one without a value. */
  Text text() throws CommandException {
    return content(ValueType.STRING).map(Text.class::cast).orElse(Text.EMPTY);
  }

  Entries entries(ValueType type) throws CommandException {
    return content(type).map(Entries.class::cast).orElseGet(() -> Entries.empty(type));
  }

  private Optional<Value> head() {
    return value.map(Draft::head);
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
    return head().map(Value::expiry).orElseGet(this::defaultExpiry);
  }

  /**
   * The expiry that commands see. That of the bucket stands in for eviction, and must not hide from
   * a rate limit that its key has none yet.
   */
  Expiry visibleExpiry() {
    return head()
        .filter(it ->
            it.expiry() instanceof Expiry.At at && at.millis() != ValueTag.DEFAULT_EXPIRY.in(it))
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
    return stored(newString(data, expiry), reply);
  }

  /** A new string without metadata, and with the {@link #keptExpiry}. */
  Step replaced(Blob data, Reply reply) throws CommandException {
    return stored(newString(data, keptExpiry()).withHead(this::tagged), reply);
  }

  private Draft newString(Blob data, Expiry expiry) throws CommandException {
    return new Draft(ValueType.STRING.contentType, List.of(), fitting(Text.of(data)), expiry);
  }

  /** The value with another expiry. It exists. */
  Step expiring(Expiry expiry, Reply reply) {
    return stored(
        value.orElseThrow().withHead(it -> ValueTag.DEFAULT_EXPIRY.set(it, 0).expiring(expiry)),
        reply);
  }

  /** Other content with the same metadata and expiry. A malformed hash or set stays a string. */
  Step changed(Content content, Reply reply) throws CommandException {
    if (content instanceof Entries entries && entries.isEmpty()) return deleted(reply);
    String contentType =
        head()
            .map(Value::contentType)
            .filter(it -> ValueType.named(it) == content.type())
            .orElse(content.type().contentType);
    List<Value.Attribute> attributes = head().map(Value::attributes).orElse(List.of());
    Draft next = new Draft(contentType, attributes, fitting(content), keptExpiry());
    return stored(next.withHead(this::tagged), reply);
  }

  private Value tagged(Value next) {
    return next.expiry() instanceof Expiry.At at && !at.equals(visibleExpiry())
        ? ValueTag.DEFAULT_EXPIRY.set(next, at.millis())
        : next;
  }

  private Step stored(Draft next, Reply reply) {
    return next.head().expiry().hasPassed(nowMillis())
        ? deleted(reply)
        : new Step(Optional.of(next), reply);
  }

  /** A value above a limit that was lowered can still shrink. */
  private Content fitting(Content content) throws CommandException {
    int before = value.map(Draft::bytes).orElse(0);
    if (content.bytes() <= Math.max(context.maxValueBytes(), before)) return content;
    throw CommandException.refused(
        Reason.LIMIT,
        "a string, or a whole hash or set, has at most "
            + context.maxValueBytes()
            + " bytes (gramme.http.max-value-bytes)");
  }
}
