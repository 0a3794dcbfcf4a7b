package io.gramme.fuzz;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Changes the fields of a message, or of a message inside it. The result can still be decoded, so
 * it reaches the checks and the store.
 *
 * @param random the source of all decisions
 */
record FieldChanges(RandomGenerator random) {

  /** Slightly less than a node accepts in a frame. */
  private static final int MAX_REPEATED_BYTES = 1_100_000;

  private static final int UNKNOWN_FIELD = 1_000;

  /** Small numbers, limits, and the names of quorums, which are -2 to -5. */
  private static final List<Integer> NUMBERS =
      List.of(
          0,
          1,
          2,
          3,
          4,
          16,
          17,
          65,
          65_536,
          Integer.MAX_VALUE,
          Integer.MIN_VALUE,
          -1,
          -2,
          -3,
          -4,
          -5,
          -6);

  private static final List<Long> AMOUNTS = List.of(0L, 1L, -1L, Long.MAX_VALUE, Long.MIN_VALUE);
  private static final List<Integer> LENGTHS = List.of(1, 2, 3, 8, 40, 255, 256, 1_025, 20_000);

  /** Texts with a special meaning in some field. Each char is one byte. */
  private static final List<ByteString> TEXTS =
      Stream.of(
              "",
              "\0",
              " ",
              "\r\n",
              ", ",
              "%",
              "%00",
              "/",
              "\"",
              "\u00ff",
              "\u00c0\u0080",
              "\u00ed\u00a0\u0080",
              "default",
              "siblings",
              "fuzz",
              "fuzz-counters",
              "fuzz-counter",
              "fuzz-set",
              "fuzz-map",
              "fuzz-hll",
              "counter",
              "set",
              "_int",
              "a_int",
              "A_bin",
              "$key",
              "-1",
              "9223372036854775808",
              "X-Riak-Meta-",
              "X-Riak-Meta-A",
              "Content-Type",
              "X-Gramme-Expires-In",
              "text/plain; charset=",
              "; charset=\"",
              "multipart/mixed",
              "gzip")
          .map(text -> ByteString.copyFrom(text, StandardCharsets.ISO_8859_1))
          .toList();

  /** Removes a field, or gives it another or one more value. */
  Message changed(Message message) {
    return somewhere(message, this::withChangedField);
  }

  /** Adds tiny values to a repeated field, or to an unknown one: this number, if they fit. */
  Message repeated(Message message, int count) {
    return somewhere(message, inner -> withRepeatedField(inner, count));
  }

  /** Gives a field of bytes, or an unknown one, a value of this length. */
  Message enlarged(Message message, int length) {
    return somewhere(message, inner -> withLongField(inner, length));
  }

  /** Adds values under any number, which encode like those of a declared field. */
  static Message with(Message message, int number, List<ByteString> values) {
    UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
    values.forEach(field::addLengthDelimited);
    UnknownFieldSet added = UnknownFieldSet.newBuilder().addField(number, field.build()).build();
    return message.toBuilder().mergeUnknownFields(added).build();
  }

  private Message somewhere(Message message, UnaryOperator<Message> change) {
    List<FieldDescriptor> nested =
        message.getAllFields().keySet().stream().filter(FieldChanges::isMessage).toList();
    if (nested.isEmpty() || random.nextInt(3) == 0) return change.apply(message);
    FieldDescriptor field = anyOf(nested);
    if (!field.isRepeated()) {
      Message inner = (Message) message.getField(field);
      return message.toBuilder().setField(field, somewhere(inner, change)).build();
    }
    int index = random.nextInt(message.getRepeatedFieldCount(field));
    Message inner = (Message) message.getRepeatedField(field, index);
    return message.toBuilder().setRepeatedField(field, index, somewhere(inner, change)).build();
  }

  private Message withChangedField(Message message) {
    List<FieldDescriptor> fields = message.getDescriptorForType().getFields();
    // This number can also be that of a field with another type.
    if (fields.isEmpty() || random.nextInt(20) == 0)
      return with(message, 1 + random.nextInt(30), List.of(bytes()));
    FieldDescriptor field = anyOf(fields);
    Message.Builder changed = message.toBuilder();
    if (random.nextInt(5) == 0) return changed.clearField(field).build();
    Object value = valueOf(field, changed);
    if (field.isRepeated()) return changed.addRepeatedField(field, value).build();
    return changed.setField(field, value).build();
  }

  private Object valueOf(FieldDescriptor field, Message.Builder owner) {
    return switch (field.getJavaType()) {
      case INT -> anyOf(NUMBERS);
      case LONG -> anyOf(AMOUNTS);
      case BOOLEAN -> random.nextBoolean();
      case BYTE_STRING -> bytes();
      case ENUM -> anyOf(field.getEnumType().getValues());
      case MESSAGE -> {
        Message value = owner.newBuilderForField(field).build();
        while (random.nextInt(3) > 0) value = withChangedField(value);
        yield value;
      }
      case FLOAT, DOUBLE, STRING -> throw new IllegalArgumentException("no message has " + field);
    };
  }

  private ByteString bytes() {
    if (random.nextInt(20) == 0) return ByteString.copyFrom(FrameCorpus.CONTEXT);
    if (random.nextInt(4) > 0) return anyOf(TEXTS);
    byte[] bytes = new byte[anyOf(LENGTHS)];
    random.nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }

  /** The decoder takes the last value of a field that is not repeated. */
  private Message withLongField(Message message, int length) {
    List<Integer> numbers =
        message.getDescriptorForType().getFields().stream()
            .filter(field -> field.getType() == FieldDescriptor.Type.BYTES)
            .map(FieldDescriptor::getNumber)
            .toList();
    int number = numbers.isEmpty() ? UNKNOWN_FIELD : anyOf(numbers);
    return with(message, number, List.of(ByteString.copyFromUtf8("a".repeat(length))));
  }

  private Message withRepeatedField(Message message, int count) {
    List<FieldDescriptor> lists =
        message.getDescriptorForType().getFields().stream()
            .filter(FieldDescriptor::isRepeated)
            .toList();
    if (lists.isEmpty()) return with(message, UNKNOWN_FIELD, fitting(count, i -> ByteString.EMPTY));
    FieldDescriptor field = anyOf(lists);
    if (random.nextBoolean())
      return with(message, field.getNumber(), fitting(count, i -> ByteString.EMPTY));
    if (!isMessage(field))
      return with(message, field.getNumber(), fitting(count, FieldChanges::distinct));
    Object one =
        message.getRepeatedFieldCount(field) > 0
            ? message.getRepeatedField(field, 0)
            : valueOf(field, message.toBuilder());
    ByteString encoded = ((Message) one).toByteString();
    return with(message, field.getNumber(), fitting(count, i -> encoded));
  }

  /** Values of one length. Each takes up to three more bytes for its number and length. */
  private static List<ByteString> fitting(int count, IntFunction<ByteString> values) {
    int fit = MAX_REPEATED_BYTES / (values.apply(0).size() + 3);
    return IntStream.range(0, Math.min(count, fit)).mapToObj(values).toList();
  }

  private static ByteString distinct(int number) {
    return ByteString.copyFrom(
        new byte[] {(byte) (number >> 16), (byte) (number >> 8), (byte) number});
  }

  private static boolean isMessage(FieldDescriptor field) {
    return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
  }

  private <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
