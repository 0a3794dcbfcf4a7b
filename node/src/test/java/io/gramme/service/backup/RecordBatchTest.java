package io.gramme.service.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordBatchTest {

  private static final Version DELETED =
      new Version(new Dot(7, 3), HybridTime.ofMillis(5), VersionVector.EMPTY, new Tombstone());
  private static final Version TEXT =
      new Version(new Dot(9, 1), HybridTime.ofMillis(6), VersionVector.EMPTY, Value.text("x"));
  private static final RecordBatch.Item ITEM =
      new RecordBatch.Item(Key.of("shop", "cart"), Siblings.of(DELETED).merge(Siblings.of(TEXT)));

  @Test
  void restoresEncodedRecords() {
    RecordBatch batch = new RecordBatch(List.of(ITEM, ITEM));
    assertThat(RecordBatch.fromBytes(Blob.wrap(batch.toBytes()))).isEqualTo(batch);
  }

  @Test
  void rejectsTruncatedBatch() {
    byte[] bytes = new RecordBatch(List.of(ITEM)).toBytes();
    for (int length = 0; length < bytes.length; length++) {
      Blob cut = Blob.wrap(Arrays.copyOf(bytes, length));
      assertThatThrownBy(() -> RecordBatch.fromBytes(cut))
          .as("%s of %s bytes", length, bytes.length)
          .isInstanceOf(MalformedBytesException.class);
    }
  }

  /** Both become headers of a response. */
  @Test
  void rejectsLineBreakInMetadata() {
    for (Value value :
        List.of(
            new Value("text/plain\r\nX: y", List.of(), Blob.EMPTY),
            new Value("text/plain", List.of(new Attribute("X-Riak-Meta-A", "b\nc")), Blob.EMPTY))) {
      Version version =
          new Version(new Dot(9, 1), HybridTime.ofMillis(6), VersionVector.EMPTY, value);
      RecordBatch.Item item = new RecordBatch.Item(Key.of("shop", "cart"), Siblings.of(version));
      Blob bytes = Blob.wrap(new RecordBatch(List.of(item)).toBytes());
      assertThatThrownBy(() -> RecordBatch.fromBytes(bytes))
          .isInstanceOf(MalformedBytesException.class)
          .hasMessageContaining("line break");
    }
  }

  @Test
  void rejectsBatchAboveLimit() {
    assertThatThrownBy(() -> new RecordBatch(Collections.nCopies(RecordBatch.MAX_ITEMS + 1, ITEM)))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
