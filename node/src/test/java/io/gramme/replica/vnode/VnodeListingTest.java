package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.codec.BucketLine;
import io.gramme.core.merkle.HashPlace;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeRead;
import io.gramme.replica.vnode.protocol.RangeProtocol.ReadRange;
import io.gramme.replica.vnode.protocol.SliceProtocol.ReadSlice;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceEntry;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListSmallBuckets;
import io.gramme.replica.vnode.protocol.VnodeProtocol.NamesListed;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import io.gramme.storage.DataDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The listings of one vnode with a real data directory. */
class VnodeListingTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final long NOW = 1_000_000;

  @TempDir Path root;
  private final TestInbox<Reply> replies = TestInbox.create();
  private final VerifiedReplicas verified = VerifiedReplicas.allVerified();
  @AutoClose private DataDirectory directory;
  private BehaviorTestKit<Command> vnode;

  @BeforeEach
  void open() {
    directory = MemoryVnodes.open(root, ANN);
    vnode =
        BehaviorTestKit.create(
            Vnode.create(
                directory.store(7),
                MemoryVnodes.dependencies(directory, () -> NOW, verified, new Fences())));
  }

  @Test
  void pagesListAllKeysOfBucketOnly() {
    List<String> all = new ArrayList<>();
    for (int i = 10; i < 40; i++) {
      put("default", "b", "k" + i);
      all.add("k" + i);
    }
    for (String other : List.of("a", "b\u0000", "bb", "c")) put("default", other, "x");
    put("defaults", "b", "x");
    put("carts", "b", "x");
    assertThat(keys("b", 7)).containsExactlyElementsOf(all);
    assertThat(keys("unknown", 7)).isEmpty();
  }

  @Test
  void omitsDeletedKey() {
    put("default", "b", "k1");
    put("default", "b", "k2");
    store(key("default", "b", "k1"), new Tombstone(), true);
    assertThat(keys("b", 10)).containsExactly("k2");
  }

  @Test
  void omitsExpiredKeyBeforeTombstoneIsStored() {
    put("default", "b", "k1");
    merge(key("default", "b", "k2"), new Expiry.At(NOW + 1));
    merge(key("default", "b", "k3"), new Expiry.At(NOW));
    assertThat(keys("b", 10)).containsExactly("k1", "k2");
    merge(key("default", "gone", "k"), new Expiry.At(NOW));
    assertThat(buckets("default", 10)).containsExactly("b");
  }

  private void merge(Key key, Expiry expiry) {
    Siblings siblings =
        Siblings.of(
            new Version(
                new Dot(1, 1),
                HybridTime.ofMillis(1),
                VersionVector.EMPTY,
                value(3).expiring(expiry)));
    answerTo(
        new VnodeProtocol.Merge(
            1,
            7,
            key,
            siblings,
            new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
            VnodeProtocol.MergeCause.WRITE,
            Durability.OS,
            NOW,
            replies.getRef()));
  }

  @Test
  void pagesListEachBucketOnce() {
    for (String bucket : List.of("a", "b", "b\u0000", "bb", "\u0000", "c"))
      for (int i = 0; i < 5; i++) put("default", bucket, "k" + i);
    put("defaults", "z", "x");
    put("carts", "z", "x");
    put("default", "gone", "k");
    store(key("default", "gone", "k"), new Tombstone(), true);
    assertThat(buckets("default", 2)).containsExactly("\u0000", "a", "b", "b\u0000", "bb", "c");
    assertThat(buckets("defaults", 2)).containsExactly("z");
    assertThat(buckets("default-", 2)).isEmpty();
  }

  @Test
  void endsPageEarlyWhenValuesAreLarge() {
    for (int i = 0; i < 12; i++) store(key("default", "b", "k" + i), value(1 << 20), false);
    assertThat(list("default", "b", Blob.EMPTY, 1_000).names()).hasSizeBetween(1, 5);
    assertThat(keys("b", 1_000)).hasSize(12);
  }

  @Test
  void endsPageEarlyWhenMetadataIsLarge() {
    Value value = new Value("a/" + "b".repeat(60_000), List.of(), Blob.EMPTY);
    for (int i = 0; i < 80; i++) store(key("default", "b", "k" + i), value, false);
    assertThat(list("default", "b", Blob.EMPTY, 1_000).isEnd()).isFalse();
    assertThat(keys("b", 1_000)).hasSize(80);
  }

  @Test
  void returnsWhetherReplicaIsVerified() {
    assertThat(list("default", "b", Blob.EMPTY, 1).isVerified()).isTrue();
    verified.markUnverified(7);
    assertThat(list("default", "b", Blob.EMPTY, 1).isVerified()).isFalse();
  }

  @Test
  void rangeHasOnlyItsBucketAndNeedsAVerifiedReplica() {
    for (String key : List.of("j", "k", "l")) put("default", "b", key);
    put("default", "bb", "m");
    assertThat(((RangeRead) rangeAfter("j")).entries())
        .map(it -> it.name().text())
        .containsExactly("k", "l");
    verified.markUnverified(7);
    assertThat(rangeAfter("j")).isInstanceOf(VnodeProtocol.Refused.class);
  }

  @Test
  void slicesHaveEachKeyWithThePrefixOnceAndNeedAVerifiedReplica() {
    for (int i = 0; i < 60; i++) put("default", "b", "k" + i);
    put("default", "bb", "k1");
    store(key("default", "b", "k1"), new Tombstone(), true);
    for (String prefix : List.of("", "k1")) {
      List<SliceEntry> all = new ArrayList<>();
      for (long place = 0; place < HashPlace.END; ) {
        SliceRead slice = (SliceRead) slice(prefix, place);
        assertThat(slice.entries()).hasSizeLessThanOrEqualTo(3);
        all.addAll(slice.entries());
        place = slice.end();
      }
      assertThat(all).doesNotHaveDuplicates().hasSize(prefix.isEmpty() ? 60 : 11);
      assertThat(all)
          .filteredOn(it -> !it.hasValue())
          .map(it -> it.name().text())
          .containsExactly("k1");
    }
    verified.markUnverified(7);
    assertThat(slice("", 0)).isInstanceOf(VnodeProtocol.Refused.class);
  }

  @Test
  void searchByPlaceReadsAsLittleOfALargeBucketAsBesideIt() {
    for (int i = 0; i < 500; i++) put("default", "large", "k" + i);
    for (int i = 0; i < 3; i++) put("default", "small", "k" + i);
    for (List<String> wanted :
        List.of(List.of("large", ""), List.of("large", "k49"), List.of("small", ""))) {
      Bucket bucket = new Bucket("default", Blob.utf8(wanted.get(0)));
      var found = directory.store(7).keysFrom(0, bucket, Blob.utf8(wanted.get(1)), 10);
      assertThat(found.byPlace()).hasSizeBetween(3, 11);
      assertThat(found.work()).isLessThan(40);
    }
  }

  @Test
  void smallBucketsHaveTheirKeysAndLargeOnesAMark() {
    for (int i = 0; i <= ListSmallBuckets.MAX_RECORDS; i++) put("default", "b", "k" + i);
    for (String bucket : List.of("0", "a", "a\u0000", "c")) put("default", bucket, "k");
    put("defaults", "c", "k");
    store(key("default", "c", "gone"), new Tombstone(), true);
    Blob start = new BucketLine(Blob.utf8("a"), BucketLine.Kind.START).toBytes();
    NamesListed page =
        (NamesListed)
            answerTo(
                new ListSmallBuckets(
                    1, 7, VnodeProtocol.UNFENCED, "default", start, NOW, replies.getRef()));
    assertThat(page.isEnd()).isTrue();
    assertThat(page.names().stream().sorted().map(BucketLine::fromBytes))
        .map(it -> it.bucket().text() + " " + it.kind() + " " + it.key().text())
        .containsExactly("a KEY k", "a\u0000 KEY k", "b LARGE ", "c KEY k", "c DELETES ");
  }

  private Reply slice(String prefix, long place) {
    Bucket bucket = new Bucket("default", Blob.utf8("b"));
    return answerTo(
        new ReadSlice(
            1,
            7,
            VnodeProtocol.UNFENCED,
            bucket,
            Blob.utf8(prefix),
            place,
            3,
            NOW + 1,
            replies.getRef()));
  }

  private Reply rangeAfter(String name) {
    Bucket bucket = new Bucket("default", Blob.utf8("b"));
    vnode.run(
        new ReadRange(
            1,
            7,
            VnodeProtocol.UNFENCED,
            bucket,
            Blob.utf8(name),
            1_000,
            NOW + 1,
            replies.getRef()));
    return replies.receiveMessage();
  }

  private List<String> keys(String bucket, int limit) {
    return all("default", bucket, limit);
  }

  private List<String> buckets(String type, int limit) {
    return all(type, "", limit);
  }

  private List<String> all(String type, String bucket, int limit) {
    List<String> all = new ArrayList<>();
    Blob after = Blob.EMPTY;
    NamesListed slice;
    do {
      slice = list(type, bucket, after, limit);
      assertThat(slice.names()).hasSizeLessThanOrEqualTo(limit);
      slice.names().forEach(name -> all.add(name.text()));
      after = slice.last();
    } while (!slice.isEnd());
    return all;
  }

  private NamesListed list(String type, String bucket, Blob after, int limit) {
    return (NamesListed)
        answerTo(new ListNames(1, 7, type, Blob.utf8(bucket), after, limit, NOW, replies.getRef()));
  }

  private void put(String type, String bucket, String name) {
    store(key(type, bucket, name), value(3), false);
  }

  private void store(Key key, Payload payload, boolean overAll) {
    VersionVector seen =
        overAll
            ? ((VnodeProtocol.KeyRead)
                    answerTo(new VnodeProtocol.Get(1, 7, key, NOW, replies.getRef())))
                .siblings()
                .seen()
            : VersionVector.EMPTY;
    assertThat(
            answerTo(
                new CreateVersion(
                    1,
                    7,
                    key,
                    seen,
                    payload,
                    Identities.atMillis(NOW),
                    new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
                    Durability.OS,
                    NOW,
                    replies.getRef())))
        .isInstanceOf(VersionCreated.class);
  }

  private static Value value(int bytes) {
    return new Value("text/plain", List.of(), Blob.wrap(new byte[bytes]));
  }

  private static Key key(String type, String bucket, String name) {
    return new Key(new Bucket(type, Blob.utf8(bucket)), Blob.utf8(name));
  }

  private Reply answerTo(Command command) {
    vnode.run(command);
    Awaitility.await().until(replies::hasMessages);
    return replies.receiveMessage();
  }
}
