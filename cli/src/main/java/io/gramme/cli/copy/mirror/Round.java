package io.gramme.cli.copy.mirror;

import io.gramme.cli.copy.importing.Counts;
import io.gramme.cli.copy.importing.FollowingCopy;
import io.gramme.cli.copy.importing.Outcome;
import io.gramme.cli.copy.mirror.Progress.Place;
import io.gramme.cli.copy.mirror.Progress.Unlisted;
import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.copy.records.SmallBuckets;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.setup.RingSchema;
import io.gramme.cli.setup.Schema;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Bucket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * One run of the mirror's writer. Used once.
 *
 * <pre>
 * target ─► members ─► survey ─► feeds ─► properties, new buckets ─► lists ─► copy ─► store
 * </pre>
 *
 * <p>The feeds follow the survey and precede each write, so a wiped source changes no property. No
 * request is repeated. A bucket whose copy fails keeps its place, and the others continue. The
 * survey follows the check of the members, because one that returns can bring a bucket.
 */
final class Round {

  /**
   * What a round does beside the feeds and lists.
   *
   * @param isFull whether it retries conflicts, and surveys even if that takes long
   * @param checksMembers whether it asks the source for members that are down, and for hints
   * @param maxNames at least 1
   */
  record Plan(boolean isFull, boolean checksMembers, int maxNames) {}

  /**
   * @param isComplete whether the target has everything from before the round, except conflicts
   * @param needsSurvey whether its survey has missed something
   * @param hasBacklog whether it has advanced in a list, or in a long feed
   * @param hasFailedCopy whether a request for records has failed
   * @param obstacle why it is not complete; empty if it only had no room for all names
   */
  record Result(
      boolean isComplete,
      boolean needsSurvey,
      boolean hasBacklog,
      boolean hasFailedCopy,
      Optional<StoppedException> obstacle) {}

  private final Link link;
  private final Plan plan;
  private final KnownBuckets known;
  private final Counts counts;
  private final NameBudget budget;
  private final Failures failures = new Failures();
  private final Map<Bucket, Place> places;
  private final List<BucketRound> buckets = new ArrayList<>();
  private boolean needsSurvey;

  /**
   * @param counts receives the outcome of each key
   */
  Round(Link link, Plan plan, KnownBuckets known, Counts counts) {
    this.link = link;
    this.plan = plan;
    this.known = known;
    this.counts = counts;
    this.budget = new NameBudget(plan.maxNames());
    this.places = new HashMap<>(link.folder().progress().places());
  }

  /**
   * @throws StoppedException if a member that the round needs for all buckets fails
   * @throws CannotContinueException if the mirror must end
   */
  Result run() {
    link.folder().beginRunAfter(link.folder().writer());
    RecordSender sender = link.newSender();
    MirrorKeys atStart = checkTarget();
    if (plan.isFull()) link.requireOwnTarget();
    FollowingCopy run = link.run(sender, atStart);
    if (listAgainAfterLoss(sender.directories())) {
      store(run, link.record(0));
      return new Result(false, true, false, false, Optional.empty());
    }
    boolean isSettled = !plan.checksMembers() || failures.attempt(this::checkMembers);
    Optional<Survey> survey =
        plan.isFull() || known.needsList() ? Optional.of(survey()) : Optional.empty();
    readFeeds();
    if (survey.isPresent()) link.requireOwnSource();
    survey.ifPresent(this::follow);
    readSmallLists(link.source());
    readSmallLists(link.target());
    for (BucketRound each : buckets)
      if (each.isRead()) failures.attempt(() -> each.readLists(budget));
    copy(run);
    buckets.forEach(each -> places.put(each.bucket(), each.place()));
    if (plan.isFull()) survey.ifPresent(this::dropEmptyBuckets);
    link.folder().conflicts().replaceOfFeeds(rejections());
    if (survey.isPresent() && isSettled && !needsSurvey) known.advance(atStart.page().nowMillis());
    Result result = result();
    long before = link.ownRecord(atStart).completeMillisOf(link.selection());
    store(
        run,
        link.record(result.isComplete() && known.untilMillis() > 0 ? known.untilMillis() : before));
    return result;
  }

  /**
   * No feed names the keys that the target has lost with a disk. That can happen with any number of
   * replicas, because the next loss can precede the repair. Returns whether a bucket is affected.
   */
  private boolean listAgainAfterLoss(Set<String> directories) {
    if (places.isEmpty() || directories.containsAll(link.folder().progress().directories()))
      return false;
    places.replaceAll((bucket, place) -> place.unlisted());
    link.console().errorLine("The target has lost a disk or a member. Comparing all keys again.");
    return true;
  }

  private MirrorKeys checkTarget() {
    MirrorKeys keys = MirrorKeys.of(link.target().records(), link.id());
    if (link.ownRecord(keys).round() >= link.folder().writer().run())
      throw new CannotContinueException(
          "A second mirror runs with a copy of the folder. Use only one of them.");
    return keys;
  }

  private Survey survey() {
    if (plan.isFull()) {
      link.source().findMembers();
      link.target().findMembers();
    }
    Survey survey = known.list(link);
    survey.failure().ifPresent(failures::add);
    needsSurvey =
        survey.failure().isPresent()
            | !failures.attempt(() -> survey.requireNoMirrorInto(link.source()));
    return survey;
  }

  private void checkMembers() {
    for (String reason : link.source().unsettled().stream().toList())
      throw new StoppedException(Exit.UNREACHABLE, reason);
  }

  /** The order changes, so that no bucket takes the room of all rounds. */
  private void readFeeds() {
    places.forEach((bucket, place) -> {
      if (Survey.includes(link.selection(), Scope.of(bucket)))
        buckets.add(new BucketRound(link, bucket, place));
    });
    Collections.shuffle(buckets);
    failures.forEach(buckets, each -> each.readFeed(budget));
    if (!buckets.isEmpty() && buckets.stream().noneMatch(BucketRound::isRead))
      throw failures.first().orElseThrow(() -> lostFeeds(buckets.get(0)));
  }

  /** It follows the reads of the feeds, as each list must. */
  private void readSmallLists(Site site) {
    Map<Bucket, BucketRound> unlisted = new TreeMap<>(Bucket.ORDER);
    for (BucketRound each : buckets) if (each.beginsListOf(site)) unlisted.put(each.bucket(), each);
    if (unlisted.isEmpty()) return;
    SmallBuckets small = site.records().smallOf(unlisted.keySet());
    for (BucketRound each : unlisted.values())
      if (budget.room() > 0)
        failures.attempt(() -> small.of(each.bucket()).ifPresent(it -> each.onListed(it, budget)));
  }

  /** A source that accepts no cursor may be another ring. */
  private static CannotContinueException lostFeeds(BucketRound any) {
    return CannotContinueException.needsResync(
        ("The source cannot continue the feed of the %s: %s. The feed was turned off, the mirror has paused for too long,"
                + " or the source was wiped or restored. The target stays as it is.")
            .formatted(
                RingProperties.nameOf(Scope.of(any.bucket())), any.rejection().orElseThrow()));
  }

  private Map<Scope, String> rejections() {
    Map<Scope, String> reasons = new TreeMap<>(Schema.ORDER);
    for (BucketRound each : buckets)
      if (each.rejection().isPresent() && places.containsKey(each.bucket()))
        reasons.put(
            Scope.of(each.bucket()),
            "the source cannot continue its feed, so it stays as it is. If it was emptied on purpose, empty it at the target too. Otherwise run the mirror with --verify, and then with --once --resync");
    return reasons;
  }

  /** Copies the properties, and adds the new buckets and the conflicts to this round. */
  private void follow(Survey survey) {
    NodeSession session = link.target().session();
    RingSchema before = RingSchema.read(session);
    Map<Scope, String> conflicts = survey.unknownNames(places.keySet());
    Set<Scope> kept = new HashSet<>();
    // A source that has lost the changes of a bucket may have lost its properties too.
    for (Scope bucket : rejections().keySet())
      kept.addAll(List.of(bucket, Scope.ofType(bucket.type())));
    List<Bucket> added = new ArrayList<>();
    List<Bucket> unknown =
        survey.buckets().stream()
            .filter(it -> !places.containsKey(it) && survey.hasFeed(it))
            .toList();
    SmallBuckets atTarget = link.target().records().smallOf(unknown);
    for (Bucket bucket : unknown)
      needsSurvey |=
          !failures.attempt(() -> {
            if (before.types().containsKey(bucket.type())
                && atTarget.of(bucket).filter(it -> it.keys().isEmpty()).isEmpty()
                && hasKeysAtTarget(bucket))
              conflicts.put(Scope.of(bucket), "it " + Conflicts.FILLED);
            else added.add(bucket);
          });
    kept.addAll(conflicts.keySet());
    SchemaCopy schema = SchemaCopy.run(survey, before, kept, session);
    conflicts.putAll(schema.conflicts());
    link.folder().conflicts().replace(conflicts);
    for (BucketRound each : buckets)
      if (plan.isFull() && each.isRead())
        each.retry(link.folder().conflicts().keysIn(each.bucket()));
    begin(added.stream().filter(schema::canStore).toList());
  }

  private boolean hasKeysAtTarget(Bucket bucket) {
    return new RingProperties(link.target().session()).hasKeys(Scope.of(bucket));
  }

  /**
   * Stores a cursor for each new bucket before the first write. After a kill, the feed then names
   * each copied key that the source deletes.
   */
  private void begin(List<Bucket> added) {
    if (added.isEmpty()) return;
    Map<Bucket, Place> first = new ConcurrentHashMap<>();
    NodeSession source = link.source().session();
    failures.forEach(
        added,
        bucket ->
            first.put(
                bucket,
                new Place(new SourceFeed(source, bucket).now().cursor(), Unlisted.SOURCE, "")));
    needsSurvey |= first.size() < added.size();
    places.putAll(first);
    link.folder().store(link.folder().progress().round(), places);
    List<BucketRound> begun = new ArrayList<>();
    first.forEach((bucket, place) -> begun.add(new BucketRound(link, bucket, place)));
    failures.forEach(begun, each -> each.readFeed(budget));
    buckets.addAll(begun);
  }

  private void copy(FollowingCopy run) {
    Conflicts conflicts = link.folder().conflicts();
    Queue<Outcome> outcomes = new ConcurrentLinkedQueue<>();
    failures.forEach(
        buckets.stream().flatMap(each -> each.parts().stream()).toList(),
        part -> outcomes.addAll(part.round().copy(part, run, this::checkTarget)));
    for (Outcome outcome : outcomes) {
      conflicts.add(outcome);
      counts.add(outcome.kind());
    }
  }

  /**
   * A bucket without keys at both ends needs no feed, and a later list finds its next key. One that
   * the operator has named stays, to show that its name is right. A bucket with a rejected cursor
   * begins again when the target has none of its keys.
   */
  private void dropEmptyBuckets(Survey survey) {
    if (survey.failure().isPresent()) return;
    Set<Bucket> present = survey.buckets();
    for (BucketRound each : buckets) {
      boolean isUnused =
          each.isComplete()
              && !each.hasNames()
              && !present.contains(each.bucket())
              && link.selection().buckets().isEmpty();
      if (isUnused || each.rejection().isPresent())
        failures.attempt(() -> {
          if (hasKeysAtTarget(each.bucket())) return;
          places.remove(each.bucket());
          needsSurvey |= each.rejection().isPresent();
        });
    }
  }

  private Result result() {
    boolean isComplete =
        !needsSurvey
            && failures.first().isEmpty()
            && buckets.stream().allMatch(BucketRound::isComplete);
    if (!isComplete
        && !needsSurvey
        && buckets.stream().noneMatch(it -> it.hasNames() || it.hasBacklog()))
      failures.add(
          new StoppedException(
              Exit.UNREACHABLE, "Not all members of the source have sent their change logs."));
    return new Result(
        isComplete,
        needsSurvey,
        buckets.stream().anyMatch(BucketRound::hasBacklog),
        buckets.stream().anyMatch(BucketRound::hasFailed),
        failures.first());
  }

  /** The target stores the round first, so it is behind the folder only if it has lost data. */
  private void store(FollowingCopy run, MirrorRecord record) {
    MirrorKeys.store(link.target().session(), run, record.content());
    link.folder().store(record.round(), places, run.sender().directories());
    link.folder().publish(record);
  }
}
