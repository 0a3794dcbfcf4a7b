package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.importing.BucketClaims.Claim;
import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.copy.records.StoredRing;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Lifetime;
import io.gramme.service.backup.RecordPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Copies the items of a source into the ring. */
final class Copy implements Mode {

  /** Files can fill a bucket together, because none deletes keys. */
  private static final String FILES = "files";

  /** Work on the state directory. */
  private interface FileWork {
    void run() throws IOException;
  }

  private final Source source;
  private final String claimant;
  private final RecordSender sender;
  private final StoredRing ring;
  private final RingRecords records;
  private final RingProperties properties;
  private final StateDirectory state;
  private final BucketClaims claims;
  private final Checkpoints checkpoints;
  private final Report report;
  private final ExistingKeys existing;
  private final long finished;

  /**
   * @param sender a sender that has begun
   */
  Copy(
      Source source,
      NodeSession session,
      RingRecords records,
      RecordSender sender,
      StateDirectory state,
      Checkpoints checkpoints,
      Report report,
      ExistingKeys existing)
      throws IOException {
    this.source = source;
    this.claimant = source instanceof LiveSource ? source.name() : FILES;
    this.sender = sender;
    this.ring = StoredRing.of(session);
    this.records = records;
    this.properties = new RingProperties(session);
    this.state = state;
    this.claims = state.claims();
    this.checkpoints = checkpoints;
    this.report = report;
    this.existing = existing;
    StateDirectory.Position position =
        checkpoints.begin(
            source, sender.directory() + " in " + ring.root(), existing, report::note);
    this.finished = position.items();
    report.resume(Counts.of(position.counts()));
  }

  @Override
  public String name() {
    return "importing";
  }

  @Override
  public boolean writes() {
    return true;
  }

  @Override
  public long begin() {
    for (Item.Properties type : source.declaredTypes())
      new SourceProperties(properties, type).requireNoLoss();
    if (finished == 0) return 0;
    report.note("Continuing an interrupted import after " + finished + " keys.");
    if (source instanceof LiveSource)
      report.note("It has the keys of that time. Import once more to copy later changes.");
    return finished;
  }

  @Override
  public void onProperties(Item.Properties item) {
    new SourceProperties(properties, item).copy(report::note);
  }

  @Override
  public BucketWork open(Bucket bucket) {
    Scope scope = Scope.of(bucket);
    BucketProperties effective =
        properties
            .read(scope)
            .orElseThrow(() ->
                refused("This ring has no bucket type " + bucket.type() + ". Create it first."));
    RecordPage page = records.read(bucket, List.of());
    long claimMillis = claim(bucket, page.nowMillis());
    if (!effective.lifetime().equals(Lifetime.ENDLESS))
      report.note(
          RingProperties.nameOf(scope)
              + ": gramme_expires_in does not apply to imported values. They keep the expiry of the source, or have none.");
    Optional<Long> maxStateBytes =
        effective.dataType().flatMap(any -> properties.maxStateBytes(bucket));
    Target target =
        new Target(bucket, effective, page.maxValueBytes(), page.maxMetadataBytes(), maxStateBytes);
    if (effective.isConsistent())
      return new ConsistentCopy(target, claimMillis, existing, state.writer(), records, sender);
    var situation =
        new KeyChange.Situation(
            effective.keepsSiblings(), !(source instanceof LiveSource), existing);
    return new BucketCopy(target, situation, state.writer(), records, sender);
  }

  /**
   * In a bucket that others have filled, each key would get a sibling, or count twice. An option
   * permits one run there, and claims nothing for later ones. Returns the time of the bucket's
   * claim; 0 without one.
   */
  private long claim(Bucket bucket, long nowMillis) {
    try {
      Optional<Claim> earlier = claims.confirm(ring, bucket);
      boolean isOwn = earlier.filter(it -> it.source().equals(claimant)).isPresent();
      if (!isOwn && !properties.hasKeys(Scope.of(bucket))) {
        claims.add(new Claim(ring, bucket, claimant, nowMillis));
        return nowMillis;
      }
      if (!isOwn && existing == ExistingKeys.PROTECT) throw filled(bucket, earlier);
      return earlier.map(Claim::millis).orElse(0L);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private StoppedException filled(Bucket bucket, Optional<Claim> earlier) {
    return refused(
        "The %s is not empty, and %s. Name the state directory of its import with --state, or use an empty bucket. To import into it as it is, add --add-missing, which keeps its values, or --overwrite, which replaces them."
            .formatted(
                RingProperties.nameOf(Scope.of(bucket)),
                earlier
                    .map(other -> state.path() + " has filled it from " + other.source())
                    .orElse(
                        "no import with the state directory "
                            + state.path()
                            + " has filled it in this ring")));
  }

  @Override
  public void onOutcomes(List<Outcome> outcomes) {
    for (Outcome outcome : outcomes) {
      report.add(outcome);
      if (outcome.kind().isProblem()) onFiles(() -> checkpoints.reject(outcome));
    }
  }

  @Override
  public void onPosition(long position) {
    onFiles(() -> checkpoints.reach(position, report.counts()));
  }

  @Override
  public void forEachSweptBucket(Set<Bucket> named, Consumer<Bucket> action) {
    if (source instanceof LiveSource live)
      claims.bucketsOf(ring, claimant).stream()
          .filter(live::includes)
          .filter(bucket -> properties.read(Scope.of(bucket)).isPresent())
          .forEach(action);
  }

  private static void onFiles(FileWork work) {
    try {
      work.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static StoppedException refused(String sentence) {
    return new StoppedException(Exit.REFUSED, sentence);
  }
}
