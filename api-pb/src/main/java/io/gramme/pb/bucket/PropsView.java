package io.gramme.pb.bucket;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.wire.Props;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The properties of a bucket or type as the message {@link Props}. Its fields have the names of the
 * properties, apart from the two flags that mark an empty list of hooks as present.
 */
public record PropsView(BucketProperties properties) {

  private static final List<PropsField> FIELDS =
      Props.getDescriptor().getFields().stream()
          .filter(field -> !field.getName().startsWith("has_"))
          .map(PropsField::new)
          .toList();

  private static final Map<String, Object> DEFAULTS = BucketProperties.DEFAULT_TYPE.asMap();

  /**
   * All properties that have a field. HTTP can store any JSON for those without an effect. If it
   * does not fit, the field has its default, because clients require the usual fields.
   */
  Props message() {
    Map<String, Object> stored = properties.asMap();
    Props.Builder props = Props.newBuilder().setHasPrecommit(true).setHasPostcommit(true);
    for (PropsField field : FIELDS) {
      encoded(field, stored)
          .or(() -> encoded(field, DEFAULTS))
          .ifPresent(value -> props.setField(field.descriptor(), value));
    }
    // An older client rejects fields that it does not know.
    if (!props.getConsistent()) props.clearConsistent();
    if (!props.getWriteOnce()) props.clearWriteOnce();
    return props.build();
  }

  /**
   * The change that a client requests, as JSON values. Clients send back what they have read. That
   * whole message is no change, and a single such field does not replace a value that it cannot
   * express.
   *
   * @param inherited the values of the quorum {@code default}
   */
  Map<String, Object> change(Props sent, BucketProperties inherited) throws RejectedException {
    Props read = message();
    if (sent.equals(read)) return Map.of();
    Map<String, Object> stored = properties.asMap();
    Map<String, Object> change = new HashMap<>();
    for (PropsField field : FIELDS) {
      Optional<Object> value = valueOf(sent, field.descriptor());
      if (value.isEmpty()) continue;
      Object decoded = field.decode(value.get(), inherited);
      boolean isAsRead = value.equals(valueOf(read, field.descriptor()));
      if (!isAsRead || decoded.equals(stored.get(field.name()))) change.put(field.name(), decoded);
    }
    return change;
  }

  /**
   * The JSON values of all fields that a message has.
   *
   * @throws RejectedException if a field has no JSON form
   */
  public static Map<String, Object> valuesOf(Props props) throws RejectedException {
    Map<String, Object> values = new HashMap<>();
    for (PropsField field : FIELDS) {
      Optional<Object> value = valueOf(props, field.descriptor());
      if (value.isPresent())
        values.put(field.name(), field.decode(value.get(), BucketProperties.DEFAULT_TYPE));
    }
    return values;
  }

  private static Optional<Object> encoded(PropsField field, Map<String, Object> values) {
    return Optional.ofNullable(values.get(field.name())).flatMap(field::encode);
  }

  private static Optional<Object> valueOf(Props props, FieldDescriptor field) {
    return isPresent(props, field) ? Optional.of(props.getField(field)) : Optional.empty();
  }

  private static boolean isPresent(Props props, FieldDescriptor field) {
    return switch (field.getNumber()) {
      case Props.PRECOMMIT_FIELD_NUMBER -> props.getPrecommitCount() > 0 || props.getHasPrecommit();
      case Props.POSTCOMMIT_FIELD_NUMBER ->
          props.getPostcommitCount() > 0 || props.getHasPostcommit();
      default -> props.hasField(field);
    };
  }
}
