package io.gramme.core.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Valid and invalid names of keys, buckets, bucket types and nodes. */
class NamesTest {

  private static final Blob ONE_BYTE = Blob.wrap(new byte[1]);
  private static final Bucket CARTS = Bucket.of("carts");

  @Test
  void limitsKeyLength() {
    assertThat(new Key(CARTS, Blob.wrap(new byte[Key.MAX_NAME_BYTES])).name().size())
        .isEqualTo(Key.MAX_NAME_BYTES);
    refused(() -> new Key(CARTS, Blob.EMPTY));
    refused(() -> new Key(CARTS, Blob.wrap(new byte[Key.MAX_NAME_BYTES + 1])));
  }

  @Test
  void limitsBucketNameLength() {
    Blob longest = Blob.wrap(new byte[Bucket.MAX_NAME_BYTES]);
    assertThat(new Bucket("default", longest).name()).isEqualTo(longest);
    refused(() -> new Bucket("default", Blob.EMPTY));
    refused(() -> new Bucket("default", Blob.wrap(new byte[Bucket.MAX_NAME_BYTES + 1])));
  }

  @Test
  void bucketTypeHasOneTo64PlainCharacters() {
    for (String type : List.of("a", "A-z_0.9", "t".repeat(64))) {
      assertThat(new Bucket(type, ONE_BYTE).type()).isEqualTo(type);
    }
    for (String type : List.of("", "t".repeat(65), "a/b", "a b", "ä", "a\n", "a\u0000", "٣")) {
      refused(() -> new Bucket(type, ONE_BYTE));
    }
  }

  @Test
  void nodeIdHasOneTo64PlainCharacters() {
    for (String id : List.of("a", "A-z_0.9", "n".repeat(64))) {
      assertThat(new NodeId(id)).hasToString(id);
    }
    for (String id : List.of("", "n".repeat(65), "a/b", "a b", "ä", "a\n", "a@b", "٣")) {
      refused(() -> new NodeId(id));
    }
  }

  @Test
  void pathContainsTypeBucketAndKey() {
    assertThat(Key.of("carts", "ann").path()).isEqualTo("default/carts/ann");
  }

  private static void refused(Runnable construction) {
    assertThatIllegalArgumentException().isThrownBy(construction::run);
  }
}
