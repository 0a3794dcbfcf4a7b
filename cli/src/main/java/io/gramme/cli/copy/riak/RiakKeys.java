package io.gramme.cli.copy.riak;

import com.google.protobuf.ByteString;
import io.gramme.cli.copy.importing.RejectedKeyException;
import io.gramme.cli.copy.records.Content;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Field;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Tombstone;
import io.gramme.core.quorum.Quorum;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.field.QuorumNumber;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.frame.Code;
import io.gramme.pb.key.SentContent;
import io.gramme.pb.wire.CounterResponse;
import io.gramme.pb.wire.GetCounterRequest;
import io.gramme.pb.wire.GetDataTypeRequest;
import io.gramme.pb.wire.GetDataTypeResponse;
import io.gramme.pb.wire.GetRequest;
import io.gramme.pb.wire.GetResponse;
import io.gramme.pb.wire.MapEntry;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Reads single keys of a Riak from all of their replicas. Thread-safe. */
final class RiakKeys {

  private static final int ALL = QuorumNumber.of(Quorum.ALL);
  private static final ByteString OLD_COUNTER = Bytes.of("application/riak_counter");
  private static final long MICROS_PER_SECOND = 1_000_000;

  /** After this number of keys in a row with a temporary error, Riak itself is unavailable. */
  private static final int MAX_FAILURES = 32;

  private final RiakClient client;
  private final AtomicInteger failures = new AtomicInteger();

  RiakKeys(RiakClient client) {
    this.client = client;
  }

  /**
   * Reads a key. With {@code notfound_ok} false, one replica without the key can end a read.
   * Absence deletes a copy, so all primaries must confirm it.
   *
   * @param type the data type of its bucket
   * @throws RejectedKeyException if Riak does not return the key, or it cannot be stored here
   * @throws StoppedException if Riak returns no keys at all
   */
  Content read(Key key, Optional<DataType> type) {
    try {
      Content content = read(key, type, false);
      if (content.equals(Content.ABSENT)) content = read(key, type, true);
      failures.set(0);
      return content;
    } catch (RiakErrorException e) {
      if (e.isDenied() || e.isTemporary() && failures.incrementAndGet() >= MAX_FAILURES)
        throw e.stop(client.name() + " does not return keys");
      throw new RejectedKeyException("Riak does not return it: " + e.getMessage());
    }
  }

  private Content read(Key key, Optional<DataType> type, boolean isConfirming) {
    return type.isPresent() ? dataType(key, type.get(), isConfirming) : values(key, isConfirming);
  }

  private Content values(Key key, boolean isConfirming) {
    GetRequest request =
        GetRequest.newBuilder()
            .setType(Bytes.of(key.bucket().type()))
            .setBucket(Bytes.of(key.bucket().name()))
            .setKey(Bytes.of(key.name()))
            .setR(ALL)
            .setPr(isConfirming ? ALL : 0)
            .setNotfoundOk(isConfirming)
            .build();
    var contents = client.call(Code.GET, request, GetResponse.parser()).getContentList();
    if (contents.stream().allMatch(it -> it.getDeleted())) return Content.ABSENT;
    var others = contents.stream().filter(it -> !isOldCounter(key, it)).toList();
    Content.Values values = new Content.Values(others.stream().map(RiakKeys::sibling).toList());
    if (others.size() == contents.size()) return values;
    Content.Typed counter = oldCounter(key);
    return others.stream().allMatch(it -> it.getDeleted())
        ? counter
        : new Content.Mixed(counter, values);
  }

  private static boolean isOldCounter(Key key, io.gramme.pb.wire.Content content) {
    return key.bucket().type().equals(Bucket.DEFAULT_TYPE)
        && content.getContentType().equals(OLD_COUNTER)
        && !content.getDeleted();
  }

  private static Content.Sibling sibling(io.gramme.pb.wire.Content content) {
    long micros =
        Integer.toUnsignedLong(content.getLastMod()) * MICROS_PER_SECOND
            + Integer.toUnsignedLong(content.getLastModUsecs());
    Optional<HybridTime> time =
        content.hasLastMod() ? Optional.of(HybridTime.ofMicros(micros)) : Optional.empty();
    if (content.getDeleted()) return new Content.Sibling(new Tombstone(), time);
    try {
      return new Content.Sibling(
          SentContent.metadataOf(content).toValue(Bytes.blob(content.getValue())), time);
    } catch (RejectedException e) {
      throw new RejectedKeyException("it has an invalid index entry: " + e.getMessage());
    }
  }

  private Content.Typed oldCounter(Key key) {
    GetCounterRequest request =
        GetCounterRequest.newBuilder()
            .setBucket(Bytes.of(key.bucket().name()))
            .setKey(Bytes.of(key.name()))
            .setR(ALL)
            .setNotfoundOk(true)
            .build();
    CounterResponse response = client.call(Code.GET_COUNTER, request, CounterResponse.parser());
    if (!response.hasValue())
      throw new RejectedKeyException("Riak has deleted the counter while the import read it");
    return new Content.Typed(DataType.COUNTER, number(response.getValue()));
  }

  private Content dataType(Key key, DataType type, boolean isConfirming) {
    GetDataTypeRequest request =
        GetDataTypeRequest.newBuilder()
            .setType(Bytes.of(key.bucket().type()))
            .setBucket(Bytes.of(key.bucket().name()))
            .setKey(Bytes.of(key.name()))
            .setR(ALL)
            .setPr(isConfirming ? ALL : 0)
            .setNotfoundOk(isConfirming)
            .setIncludeContext(false)
            .build();
    GetDataTypeResponse response =
        client.call(Code.GET_DATA_TYPE, request, GetDataTypeResponse.parser());
    if (!response.hasValue()) return Content.ABSENT;
    var value = response.getValue();
    return new Content.Typed(
        type,
        switch (type) {
          case COUNTER -> number(value.getCounter());
          case SET -> elements(value.getSetList());
          case GSET -> elements(value.getGsetList());
          case MAP -> fields(value.getEntriesList());
          case HLL ->
              throw new RejectedKeyException(
                  "Riak returns only the estimate of an hll, not its state");
          case REGISTER, FLAG -> throw new IllegalArgumentException("no key is a " + type.text());
        });
  }

  private static DataValue number(long number) {
    return new DataValue.Number(BigInteger.valueOf(number));
  }

  private static DataValue elements(List<ByteString> elements) {
    return new DataValue.Elements(elements.stream().map(Bytes::blob).sorted().toList());
  }

  private static DataValue fields(List<MapEntry> entries) {
    SortedMap<Field, DataValue> fields = new TreeMap<>();
    for (MapEntry entry : entries) {
      if (!entry.getField().hasType())
        throw new RejectedKeyException("a field of its map has an unknown type");
      DataType type = DataType.valueOf(entry.getField().getType().name());
      fields.put(Field.of(Bytes.blob(entry.getField().getName()), type), field(entry));
    }
    return new DataValue.Fields(fields);
  }

  private static DataValue field(MapEntry entry) {
    return switch (entry.getField().getType()) {
      case COUNTER -> number(entry.getCounter());
      case SET -> elements(entry.getSetList());
      case REGISTER -> new DataValue.Text(Bytes.blob(entry.getRegister()));
      case FLAG -> new DataValue.Flag(entry.getFlag());
      case MAP -> fields(entry.getEntriesList());
    };
  }
}
