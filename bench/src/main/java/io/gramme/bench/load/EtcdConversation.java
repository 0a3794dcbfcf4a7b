package io.gramme.bench.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import com.google.protobuf.UnsafeByteOperations;
import io.gramme.bench.load.Outcomes.Failure;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The requests of a scenario as linearizable calls of etcd 3. The numbers of fields are those of
 * its {@code rpc.proto} and {@code kv.proto}.
 */
final class EtcdConversation implements Conversation {

  private static final String SERVICE = "/etcdserverpb.KV/";

  private static final int KEY = 1;
  private static final int PUT_VALUE = 2;
  private static final int RANGE_ENTRIES = 2;
  private static final int ENTRY_REVISION = 3;
  private static final int ENTRY_VALUE = 5;
  private static final int TXN_COMPARE = 1;
  private static final int TXN_SUCCESS = 2;
  private static final int TXN_SUCCEEDED = 2;
  private static final int OPERATION_PUT = 2;
  private static final int COMPARE_TARGET = 2;
  private static final int COMPARE_KEY = 3;
  private static final int COMPARE_REVISION = 6;

  /** A comparison concerns the revision of the key's last write. */
  private static final int TARGET_MOD = 2;

  private final Scenario scenario;
  private final Bodies bodies;
  private final GrpcConnection connection = new GrpcConnection();
  private Request.Kind kind = Request.Kind.READ;
  private Optional<String> error = Optional.empty();

  /** The revision that an update has read; 0 if its next step is the read. */
  private long revision;

  EtcdConversation(Scenario scenario, Bodies bodies) {
    this.scenario = scenario;
    this.bodies = bodies;
  }

  @Override
  public void onOpened() {
    revision = 0;
    connection.onOpened();
  }

  @Override
  public ByteBuffer[] begin(Request request) {
    kind = request.kind();
    Field key =
        bytes(ByteString.copyFromUtf8(scenario.bucket() + kind.keyPrefix() + request.key()));
    UnknownFieldSet.Builder message = UnknownFieldSet.newBuilder().addField(KEY, key);
    if (isReading()) return call("Range", message);
    message.addField(PUT_VALUE, bytes(ByteString.copyFrom(bodies.next())));
    return isUpdate() ? call("Txn", ifUnchanged(key, message)) : call("Put", message);
  }

  private UnknownFieldSet.Builder ifUnchanged(Field key, UnknownFieldSet.Builder put) {
    UnknownFieldSet.Builder compare =
        UnknownFieldSet.newBuilder()
            .mergeVarintField(COMPARE_TARGET, TARGET_MOD)
            .addField(COMPARE_KEY, key)
            .addField(COMPARE_REVISION, Field.newBuilder().addVarint(revision).build());
    return UnknownFieldSet.newBuilder()
        .addField(TXN_COMPARE, nested(compare))
        .addField(
            TXN_SUCCESS, nested(UnknownFieldSet.newBuilder().addField(OPERATION_PUT, nested(put))));
  }

  private ByteBuffer[] call(String method, UnknownFieldSet.Builder message) {
    return new ByteBuffer[] {connection.call(SERVICE + method, message.build().toByteArray())};
  }

  @Override
  public Progress read(ByteBuffer piece) {
    Progress progress = connection.read(piece);
    if (progress != Progress.WHOLE) return progress;
    Optional<ByteBuffer> message = connection.message();
    error = message.isEmpty() ? Optional.of("failed call") : Optional.empty();
    try {
      if (message.isPresent())
        return onMessage(UnknownFieldSet.parseFrom(UnsafeByteOperations.unsafeWrap(message.get())));
      revision = 0;
      return Progress.WHOLE;
    } catch (InvalidProtocolBufferException e) {
      return Progress.MALFORMED;
    }
  }

  private Progress onMessage(UnknownFieldSet message) throws InvalidProtocolBufferException {
    if (!isReading()) {
      revision = 0;
      return isUpdate() && !message.hasField(TXN_SUCCEEDED) ? Progress.AGAIN : Progress.WHOLE;
    }
    List<ByteString> entries = message.getField(RANGE_ENTRIES).getLengthDelimitedList();
    UnknownFieldSet entry = UnknownFieldSet.parseFrom(ByteString.copyFrom(entries));
    int length = ByteString.copyFrom(entry.getField(ENTRY_VALUE).getLengthDelimitedList()).size();
    if (length != (kind == Request.Kind.READ_ABSENT ? 0 : bodies.length()))
      error = Optional.of(Failure.WRONG_LENGTH.text());
    if (!isUpdate() || error.isPresent()) return Progress.WHOLE;
    revision = entry.getField(ENTRY_REVISION).getVarintList().getFirst();
    return Progress.AGAIN;
  }

  @Override
  public Optional<String> error() {
    return error;
  }

  @Override
  public boolean closes() {
    return false;
  }

  private boolean isUpdate() {
    return !kind.reads() && scenario.write() == WriteForm.UPDATE;
  }

  private boolean isReading() {
    return kind.reads() || isUpdate() && revision == 0;
  }

  private static Field bytes(ByteString value) {
    return Field.newBuilder().addLengthDelimited(value).build();
  }

  private static Field nested(UnknownFieldSet.Builder message) {
    return bytes(message.build().toByteString());
  }
}
