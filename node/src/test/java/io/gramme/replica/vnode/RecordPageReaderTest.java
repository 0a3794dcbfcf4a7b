package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.TransferProtocol.FetchRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordPage;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordPageReaderTest extends VnodeFixture {

  /** The records have three replicas, and the request asks for those with one. */
  @Test
  void endsPageEarlyWhenOmittedRecordsAreLarge() {
    Value value = new Value("a/b", List.of(), Blob.wrap(new byte[1 << 20]));
    Siblings large =
        Siblings.of(new Version(new Dot(1, 1), new HybridTime(1), VersionVector.EMPTY, value));
    for (int i = 0; i < 20; i++) answerTo(mergeOf(Key.of("carts", "k" + i), large));
    RecordPage first = page(Blob.EMPTY);
    assertThat(first.copies()).isEmpty();
    assertThat(first.isEnd()).isFalse();
    assertThat(page(first.last()).isEnd()).isTrue();
  }

  private RecordPage page(Blob after) {
    return (RecordPage) answerTo(new FetchRecords(1, 7, after, 1_000, 1, 1, NOW, replies.getRef()));
  }
}
