package io.gramme.cli.copy.mirror;

import io.gramme.cli.copy.importing.ExistingKeys;
import io.gramme.cli.copy.importing.FollowingCopy;
import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.importing.Outcome;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.service.backup.RecordPage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The keys of the bucket {@code gramme-mirror} of a ring at one moment: one for each mirror into
 * it, and a second one for each that has ended. A quorum confirms each. Each method that sends a
 * request throws {@link StoppedException} if it fails.
 *
 * @param ended the ids of the mirrors that have ended
 * @param page any page of the reads, for the clock and the limits of the ring
 * @param readNanos a time after that page has arrived
 */
record MirrorKeys(List<MirrorRecord> records, Set<String> ended, RecordPage page, long readNanos) {

  static final Bucket BUCKET = Bucket.of("gramme-mirror");

  private static final String ENDED = ".ended";

  /** Reads the keys of all mirrors. */
  static MirrorKeys all(RingRecords ring) {
    Set<String> ids = new TreeSet<>();
    ring.forEachKey(
        BUCKET,
        keys ->
            keys.stream()
                .map(key -> key.name().text().replace(ENDED, ""))
                .filter(MirrorRecord::isId)
                .forEach(ids::add));
    List<MirrorRecord> records = new ArrayList<>();
    Set<String> ended = new HashSet<>();
    for (String id : ids) {
      MirrorKeys one = of(ring, id);
      records.addAll(one.records);
      ended.addAll(one.ended);
    }
    return new MirrorKeys(records, ended, ring.read(BUCKET, List.of()), System.nanoTime());
  }

  /** Reads the keys of one mirror. */
  static MirrorKeys of(RingRecords ring, String id) {
    List<Key> keys = List.of(keyOf(id), keyOf(id + ENDED));
    RecordPage page = ring.read(BUCKET, keys);
    List<Siblings> both = new ArrayList<>(page.records());
    if (both.size() == 1) both.addAll(ring.read(BUCKET, keys.subList(1, 2)).records());
    return new MirrorKeys(
        MirrorRecord.of(id, Content.of(both.get(0))).stream().toList(),
        Content.of(both.get(1)).equals(Content.ABSENT) ? Set.of() : Set.of(id),
        page,
        System.nanoTime());
  }

  /** The present time of the ring's clock, or a slightly earlier one. */
  long nowMillis() {
    return page.nowMillis() + Duration.ofNanos(System.nanoTime() - readNanos).toMillis();
  }

  /** The mirrors that have not ended, the most current one first. */
  List<MirrorRecord> running() {
    return records.stream()
        .filter(it -> !ended.contains(it.writerId()))
        .sorted(Comparator.comparingLong(MirrorRecord::completeMillis).reversed())
        .toList();
  }

  /**
   * Stores the key of a mirror as its other keys, so that no lifetime of the type applies.
   *
   * @param content absent to delete it
   */
  static void store(NodeSession target, FollowingCopy run, Content content) {
    Key key = keyOf(MirrorRecord.idOf(run.writer()));
    BucketProperties properties = new RingProperties(target).read(Scope.of(BUCKET)).orElseThrow();
    for (Outcome outcome :
        run.copy(List.of(Item.Entry.of("", key, content)), properties, ExistingKeys.REWRITE))
      if (outcome.kind().isProblem())
        throw new CannotContinueException(
            "The mirror cannot store " + outcome.line() + ". Delete this key at the target.");
  }

  /** Stores that a mirror has ended. The mirror never writes this key, so no round can undo it. */
  static NodeResponse end(NodeSession target, String id) throws NodeUnreachableException {
    String path = RingProperties.path(Scope.of(BUCKET)).keysPath() + "/" + id + ENDED;
    return NodeResponse.of(
        target.exchange(
            ObjectRequest.of("PUT", path + "?w=quorum&pw=quorum&dw=quorum")
                .with("Content-Type", "text/plain")
                .with("X-Gramme-Expires-In", "0")
                .with(Blob.utf8("ended").bytes())));
  }

  private static Key keyOf(String name) {
    return new Key(BUCKET, Blob.utf8(name));
  }
}
