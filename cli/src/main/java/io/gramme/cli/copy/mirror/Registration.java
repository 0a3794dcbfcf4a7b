package io.gramme.cli.copy.mirror;

import io.gramme.cli.copy.files.Selection;
import io.gramme.cli.copy.mirror.Progress.Place;
import io.gramme.cli.copy.mirror.Progress.Unlisted;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.setup.RingSchema;
import io.gramme.cli.setup.SchemaChange;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a mirror does before its first round: it checks both rings, and becomes the only mirror into
 * the target. It can be repeated after a failure.
 */
record Registration(Link link, boolean resynchronizes) {

  /** The run of a mirror that takes over is so far ahead that the earlier one stops at its keys. */
  private static final int LEAD_RUNS = 10;

  /** The replicas of the mirror's keys, also if it copies a type {@code default} with fewer. */
  private static final Map<String, Object> OWN_PROPERTIES = Map.of("n_val", 3);

  /**
   * @throws CannotContinueException if the mirror must not run
   * @throws StoppedException if a request fails
   */
  void run() {
    if (!resynchronizes && !link.folder().progress().isNew()) {
      MirrorRecord own = link.ownRecord(MirrorKeys.of(link.target().records(), link.id()));
      // The folder can be an older copy of itself.
      if (own.round() >= link.folder().writer().run()) link.folder().beginRunAfter(own.writer());
      return;
    }
    RecordSender sender = link.newSender();
    MirrorKeys mirrors = MirrorKeys.all(link.target().records());
    link.requireNotEnded(mirrors);
    Survey source = Survey.of(link.source(), link.selection());
    source.requireNoMirrorInto(link.source());
    if (link.folder().progress().isNew()) requireTypes(link.selection(), source.schema());
    boolean hasRun = !link.folder().progress().isNew() || !mirrors.records().isEmpty();
    if (resynchronizes && hasRun) resynchronize(source.whole(), mirrors, sender);
    else begin(mirrors, sender);
  }

  /** Checks the options of a new mirror. Later, a missing type shows a wiped source. */
  static void requireTypes(Selection selection, RingSchema source) {
    for (String type : selection.types())
      if (!source.types().containsKey(type))
        throw new IllegalArgumentException("The source has no bucket type " + type + ".");
  }

  private void begin(MirrorKeys mirrors, RecordSender sender) {
    String folder = link.folder().progress().folder();
    requireNone(mirrors.running().stream().filter(it -> !it.folder().equals(folder)));
    for (Bucket bucket : filledAtTarget())
      throw new CannotContinueException(
          "The " + RingProperties.nameOf(Scope.of(bucket)) + " " + Conflicts.FILLED + ".");
    link.folder().beginRunAfter(link.folder().writer());
    announce(mirrors, sender, 0);
    link.folder().bindTo(link.rings());
    link.folder().store(link.folder().writer().run(), Map.of());
  }

  /**
   * The folder stores the lists before the target stores the round. In the other order, a kill
   * would leave the old cursors beside a target that looks current.
   */
  private void resynchronize(Survey source, MirrorKeys mirrors, RecordSender sender) {
    Optional<MirrorRecord> earlier = earlier(mirrors);
    ImportWriter writer = earlier.map(MirrorRecord::writer).orElse(link.folder().writer());
    requireNone(others(mirrors, MirrorRecord.idOf(writer)));
    for (Bucket bucket : filledAtTarget())
      if (!source.filled().contains(bucket)) throw wouldEmpty(bucket);
    Map<Bucket, Place> places = new HashMap<>();
    // Other buckets keep their cursors, but the target may have lost their keys.
    link.folder()
        .progress()
        .places()
        .forEach((bucket, place) -> {
          if (!link.selection().contains(Scope.of(bucket))) places.put(bucket, place.unlisted());
        });
    if (link.folder().progress().isNew()) link.folder().lateWrites().beginWait();
    for (Bucket bucket : source.buckets())
      if (source.hasFeed(bucket)) {
        String cursor = new SourceFeed(link.source().session(), bucket).now().cursor();
        places.put(bucket, new Place(cursor, Unlisted.BOTH, ""));
      }
    long latestRun = Math.max(writer.run(), link.folder().writer().run());
    ImportWriter ahead = new ImportWriter(writer.writerId(), latestRun);
    for (int i = 0; i < LEAD_RUNS; i++) ahead = ahead.next(0, 0);
    link.folder().beginRunAfter(ahead);
    link.folder().conflicts().clear();
    link.folder().bindTo(link.rings());
    link.folder().store(link.folder().writer().run(), places);
    announce(mirrors, sender, earlier.map(it -> it.completeMillisOf(link.selection())).orElse(0L));
  }

  /** The mirror that this one continues. A new folder takes the place of the running one. */
  private Optional<MirrorRecord> earlier(MirrorKeys mirrors) {
    if (link.folder().progress().isNew())
      return Optional.of(mirrors.running().stream().findFirst().orElseThrow(Link::ended));
    return mirrors.running().stream().filter(it -> it.writerId().equals(link.id())).findFirst();
  }

  private Set<Bucket> filledAtTarget() {
    return Survey.of(link.target(), link.selection()).whole().filled();
  }

  /** Of two mirrors that write their keys and then list all, at least one finds the other. */
  private void announce(MirrorKeys mirrors, RecordSender sender, long completeMillis) {
    NodeSession target = link.target().session();
    Scope bucket = Scope.of(MirrorKeys.BUCKET);
    if (!RingSchema.read(target).buckets().containsKey(bucket))
      new SchemaChange.SetProperties(bucket, OWN_PROPERTIES).carryOut(target);
    MirrorKeys.store(target, link.run(sender, mirrors), link.record(completeMillis).content());
    List<MirrorRecord> others = others(MirrorKeys.all(link.target().records()), link.id()).toList();
    if (others.isEmpty()) return;
    link.folder().beginRunAfter(link.folder().writer());
    MirrorKeys.store(target, link.run(sender, mirrors), Content.ABSENT);
    requireNone(others.stream());
  }

  private static Stream<MirrorRecord> others(MirrorKeys mirrors, String id) {
    return mirrors.running().stream().filter(it -> !it.writerId().equals(id));
  }

  private static void requireNone(Stream<MirrorRecord> others) {
    for (MirrorRecord other : others.toList())
      throw new CannotContinueException(
          ("The target has another mirror, from %s. Name its folder with --state. If that is lost,"
                  + " a new folder takes its place with --once --resync.")
              .formatted(new Excerpt(other.source())));
  }

  private static CannotContinueException wouldEmpty(Bucket bucket) {
    return new CannotContinueException(
        ("The %s has keys at the target, and none at the source, which may have been wiped. Nothing"
                + " has changed. If the keys should go, empty the bucket at the target, and repeat"
                + " the command. To keep them, leave it out with --type and --bucket.")
            .formatted(RingProperties.nameOf(Scope.of(bucket))));
  }
}
