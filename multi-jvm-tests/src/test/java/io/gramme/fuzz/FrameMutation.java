package io.gramme.fuzz;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.gramme.bench.pb.Frame;
import io.gramme.fuzz.FrameCorpus.Request;
import io.gramme.pb.frame.Code;
import io.gramme.pb.wire.MapField;
import io.gramme.pb.wire.MapOp;
import io.gramme.pb.wire.MapUpdate;
import io.gramme.pb.wire.Op;
import io.gramme.pb.wire.UpdateDataTypeRequest;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Creates random frames by at least one change of a valid message, or of its code. */
final class FrameMutation {

  private static final int MAX_CHANGES = 3;
  private static final int KEYS = 200;

  /** One of this number of frames is huge or deep. These take a thousand times longer. */
  private static final int EXTREME_EVERY = 500;

  private static final List<Integer> COUNTS = List.of(1_000, 8_000, 60_000, 500_000);

  /** Around the limit for maps, around that of the decoder, and beyond that of a stack. */
  private static final List<Integer> DEPTHS = List.of(14, 15, 16, 17, 48, 49, 50, 101, 2_000);

  /** Around the limits of a value and of a frame. */
  private static final List<Integer> LENGTHS = List.of(70_000, 1 << 20, (1 << 20) + 1, 1_200_000);

  /** Varints that are too long or large, huge lengths, groups, and wire types that do not exist. */
  private static final List<byte[]> TOKENS =
      Stream.of(
              "00",
              "80",
              "ffffffff0f",
              "ffffffffffffffffff01",
              "ffffffffffffffffffff01",
              "0affffffff07",
              "0affffffff0f",
              "0a00",
              "0b",
              "0c",
              "0d",
              "0e",
              "0f",
              "09")
          .map(HexFormat.of()::parseHex)
          .toList();

  private static final List<byte[]> MESSAGES =
      FrameCorpus.REQUESTS.stream()
          .distinct()
          .map(request -> request.message().toByteArray())
          .filter(bytes -> bytes.length > 0)
          .toList();

  private final RandomGenerator random;
  private final FieldChanges fields;
  private final ByteChanges bytes;

  /**
   * Creates a sequence of frames.
   *
   * @param random the source of all decisions
   */
  FrameMutation(RandomGenerator random) {
    this.random = random;
    this.fields = new FieldChanges(random);
    this.bytes = new ByteChanges(random, MESSAGES, TOKENS);
  }

  /** The next frame. */
  Frame next() {
    Request request = anyOf(FrameCorpus.REQUESTS);
    Message message = withAnyKey(request.message());
    if (random.nextInt(EXTREME_EVERY) == 0) return extreme(request.code(), message);
    return switch (random.nextInt(20)) {
      case 0 -> new Frame(random.nextInt(256), message.toByteString());
      case 1 -> Frame.of(anyOf(FrameCorpus.REQUESTS).code(), message);
      case 2 -> Frame.of(request.code(), fields.repeated(message, 2 + random.nextInt(40)));
      case 3, 4, 5, 6, 7, 8, 9 -> Frame.of(request.code(), withChangedFields(message));
      default -> Frame.of(request.code(), withChangedBytes(message));
    };
  }

  /** With a single key, all requests would wait for its partition, and meet its largest value. */
  private Message withAnyKey(Message message) {
    FieldDescriptor key = message.getDescriptorForType().findFieldByName("key");
    if (key == null || !message.hasField(key)) return message;
    ByteString name = ByteString.copyFromUtf8("k" + random.nextInt(KEYS));
    return message.toBuilder().setField(key, name).build();
  }

  private Message withChangedFields(Message message) {
    for (int i = random.nextInt(MAX_CHANGES); i >= 0; i--) message = fields.changed(message);
    return message;
  }

  private ByteString withChangedBytes(Message message) {
    byte[] changed = message.toByteArray();
    for (int i = random.nextInt(MAX_CHANGES); i >= 0; i--) changed = bytes.changed(changed);
    return ByteString.copyFrom(changed);
  }

  private Frame extreme(Code code, Message message) {
    return switch (random.nextInt(6)) {
      case 0 -> nestedMaps(anyOf(DEPTHS));
      case 1 -> Frame.of(code, message.toByteString().concat(nestedGroups(anyOf(DEPTHS))));
      case 2 -> Frame.of(code, fields.enlarged(message, anyOf(LENGTHS)));
      default -> Frame.of(code, fields.repeated(message, anyOf(COUNTS)));
    };
  }

  /** Each level is encoded at once, because the encoder of messages is recursive. */
  private static Frame nestedMaps(int depth) {
    ByteString name = ByteString.copyFromUtf8("fuzz");
    MapField field = MapField.newBuilder().setName(name).setType(MapField.Type.MAP).build();
    MapUpdate update = MapUpdate.newBuilder().setField(field).build();
    ByteString map = ByteString.EMPTY;
    for (int level = 0; level < depth; level++) {
      Message inner = FieldChanges.with(update, MapUpdate.MAP_FIELD_NUMBER, List.of(map));
      map = MapOp.newBuilder().addUpdates((MapUpdate) inner).build().toByteString();
    }
    return Frame.of(
        Code.UPDATE_DATA_TYPE,
        UpdateDataTypeRequest.newBuilder()
            .setType(ByteString.copyFromUtf8("fuzz-map"))
            .setBucket(name)
            .setKey(name)
            .setOp(
                (Op) FieldChanges.with(Op.getDefaultInstance(), Op.MAP_FIELD_NUMBER, List.of(map)))
            .setReturnBody(true)
            .build());
  }

  /** Groups under the number 15, which a decoder skips by recursion. */
  private static ByteString nestedGroups(int depth) {
    return ByteString.fromHex("7b".repeat(depth) + "7c".repeat(depth));
  }

  private <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
