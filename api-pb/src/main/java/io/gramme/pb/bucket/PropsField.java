package io.gramme.pb.bucket;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.quorum.Quorum;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.field.QuorumNumber;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.wire.Fun;
import io.gramme.pb.wire.Hook;
import io.gramme.pb.wire.Props;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts one property between its JSON value and its field of {@link Props}. */
record PropsField(FieldDescriptor descriptor) {

  /** The start of the error text for properties that are not stored. */
  static final String INVALID = "Invalid bucket properties: ";

  private static final Set<String> QUORUMS = Set.of("pr", "r", "w", "pw", "dw", "rw");
  private static final long MAX_UINT32 = 0xFFFF_FFFFL;
  private static final String MODULE = "mod";
  private static final String FUNCTION = "fun";
  private static final String HOOK_NAME = "name";

  /** The JSON values of {@code repl}, in the order of their numbers. */
  private static final List<Object> REPL = List.of(false, "realtime", "fullsync", true);

  private enum Form {
    QUORUM,
    NUMBER,
    FLAG,
    TEXT,
    REPL,
    FUNCTION,
    HOOKS
  }

  String name() {
    return descriptor.getName();
  }

  /** The value of the field; empty if the JSON does not fit it. */
  Optional<?> encode(Object json) {
    return switch (form()) {
      case QUORUM -> Optional.of(QuorumNumber.of(quorum(json)));
      case NUMBER -> number(json);
      case FLAG -> Optional.of(Boolean.TRUE.equals(json));
      case TEXT -> text(json);
      case REPL ->
          Optional.ofNullable(descriptor.getEnumType().findValueByNumber(REPL.indexOf(json)));
      case FUNCTION -> function(json);
      case HOOKS ->
          json instanceof List<?> hooks
              ? Optional.of(hooks.stream().flatMap(each -> hook(each).stream()).toList())
              : Optional.empty();
    };
  }

  /**
   * The JSON for a value of the field, with the types that a parser of JSON returns.
   *
   * @param inherited the values of the quorum {@code default}
   */
  Object decode(Object value, BucketProperties inherited) throws RejectedException {
    return switch (form()) {
      case QUORUM -> json(QuorumNumber.toQuorum((Integer) value).or(inherited.quorum(name())));
      case NUMBER -> unsigned((Integer) value);
      case FLAG -> value;
      case TEXT -> json((ByteString) value);
      case REPL -> REPL.get(((EnumValueDescriptor) value).getNumber());
      case FUNCTION -> json((Fun) value);
      case HOOKS -> json((List<?>) value);
    };
  }

  private Form form() {
    return switch (descriptor.getJavaType()) {
      case INT -> QUORUMS.contains(name()) ? Form.QUORUM : Form.NUMBER;
      case BOOLEAN -> Form.FLAG;
      case BYTE_STRING -> Form.TEXT;
      case ENUM -> Form.REPL;
      case MESSAGE -> descriptor.isRepeated() ? Form.HOOKS : Form.FUNCTION;
      default -> throw new IllegalStateException("no JSON form exists for " + descriptor);
    };
  }

  /** Requests use a majority in place of a value that is no quorum. */
  private static Quorum quorum(Object json) {
    return BucketProperties.quorum(json).orElse(Quorum.QUORUM);
  }

  private static Optional<Integer> number(Object json) {
    if (!(json instanceof Integer || json instanceof Long)) return Optional.empty();
    long number = ((Number) json).longValue();
    return number >= 0 && number <= MAX_UINT32 ? Optional.of((int) number) : Optional.empty();
  }

  private static Optional<ByteString> text(Object json) {
    return json instanceof String text ? Optional.of(Bytes.of(text)) : Optional.empty();
  }

  /** Clients reject a function that lacks one of its two fields. */
  private static Optional<Fun> function(Object json) {
    if (!(json instanceof Map<?, ?> fields)) return Optional.empty();
    Optional<ByteString> module = text(fields.get(MODULE));
    Optional<ByteString> function = text(fields.get(FUNCTION));
    if (module.isEmpty() || function.isEmpty()) return Optional.empty();
    return Optional.of(
        Fun.newBuilder().setModule(module.get()).setFunction(function.get()).build());
  }

  private static Optional<Hook> hook(Object json) {
    if (!(json instanceof Map<?, ?> fields)) return Optional.empty();
    return function(json)
        .map(function -> Hook.newBuilder().setFun(function))
        .or(() -> text(fields.get(HOOK_NAME)).map(name -> Hook.newBuilder().setName(name)))
        .map(Hook.Builder::build);
  }

  private static Object unsigned(int number) {
    if (number >= 0) return number;
    return Integer.toUnsignedLong(number);
  }

  private static Object json(Quorum quorum) {
    if (quorum.kind() == Quorum.Kind.NUMBER) return quorum.number();
    return quorum.kind().name().toLowerCase(Locale.ROOT);
  }

  private String json(ByteString text) throws RejectedException {
    if (!text.isValidUtf8()) throw accepts("only text in UTF-8");
    return text.toStringUtf8();
  }

  private Map<String, Object> json(Fun function) throws RejectedException {
    if (!function.hasModule() || !function.hasFunction())
      throw accepts("only a function with its module");
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put(MODULE, json(function.getModule()));
    fields.put(FUNCTION, json(function.getFunction()));
    return fields;
  }

  private List<Object> json(List<?> hooks) throws RejectedException {
    List<Object> all = new ArrayList<>();
    for (Object each : hooks) all.add(json((Hook) each));
    return all;
  }

  private Map<String, Object> json(Hook hook) throws RejectedException {
    if (hook.hasFun()) return json(hook.getFun());
    if (!hook.hasName()) throw accepts("only hooks with a function or a name");
    return new LinkedHashMap<>(Map.of(HOOK_NAME, json(hook.getName())));
  }

  private RejectedException accepts(String permitted) {
    return new RejectedException(INVALID + name() + " accepts " + permitted);
  }
}
