package io.gramme.redis.command;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Value;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The value of a key between the commands of a batch, which reads and writes its bytes once. No
 * command changes a draft, so a transaction or script that fails returns to an earlier one.
 */
public final class Draft {

  private final Value head;
  private final Content content;

  private Draft(Value head, Content content) {
    this.head = head;
    this.content = content;
  }

  Draft(String contentType, List<Value.Attribute> attributes, Content content, Expiry expiry) {
    this(new Value(contentType, attributes, Blob.EMPTY, expiry), content);
  }

  /** Reads all entries of a hash or set. */
  public static Draft of(Value value) {
    return new Draft(value.contentType(), value.attributes(), Content.of(value), value.expiry());
  }

  /** The value without its data. */
  public Value head() {
    return head;
  }

  /** The same data with other metadata, or another expiry. */
  public Draft withHead(UnaryOperator<Value> change) {
    return new Draft(change.apply(head), content);
  }

  Content content() {
    return content;
  }

  /** The size of the data. */
  public int bytes() {
    return content.bytes();
  }

  /** The stored form. */
  public Value toValue() {
    return new Value(head.contentType(), head.attributes(), content.data(), head.expiry());
  }
}
