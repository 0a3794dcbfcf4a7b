package io.gramme.cli.mirror;

import io.gramme.cli.importing.Counts;
import io.gramme.cli.importing.FollowingCopy;
import io.gramme.cli.importing.Outcome;
import io.gramme.cli.mirror.Progress.Place;
import io.gramme.cli.mirror.Progress.Unlisted;
import io.gramme.cli.records.OrderedWork;
import io.gramme.cli.records.RecordSender;
import io.gramme.cli.records.RingProperties;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.setup.RingSchema;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Bucket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * One run of the mirror's writer. Used once.
 *
 * <pre>
 * check the target ─► survey ─► feeds ─► properties, new buckets ─► lists ─► copy ─► store
 * </pre>
 *
 * <p>The feeds follow the survey and precede each write, so a wiped source changes no property. No
 * request is repeated. A bucket whose copy fails keeps its place, and the others continue. A round
 * without a survey only lists the buckets, beside its other work, and leaves a new one to the next.
 */
final class Round {

  /**
   * What a round does beside the feeds and lists.
   *
   * @param surveys whether it looks for new buckets and properties, and retries conflicts
   * @param checksMembers whether it asks the source for members that are down, and for hints
   * @param maxNames at least 1
   */
  record Plan(boolean surveys, boolean checksMembers, int maxNames) {}

  /**
   * @param isComplete whether the target has everything from before the round, except conflicts
   * @param needsSurvey whether its survey has missed something, or it has found a new bucket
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
    long startMillis = atStart.page().nowMillis();
    FollowingCopy run = link.run(sender, atStart);
    if (plan.surveys()) {
      Survey survey = survey();
      copyChanges(run, Optional.of(survey));
      if (!needsSurvey) known.follow(survey, places.keySet(), startMillis);
    } else {
      try (var list = new OrderedWork<Optional<Survey>>(it -> confirm(it, startMillis))) {
        if (known.needsList()) list.submit(this::listBuckets);
        copyChanges(run, Optional.empty());
        list.finish();
      }
    }
    Result result = result();
    long completeMillis =
        result.isComplete() ? known.untilMillis() : link.ownRecord(atStart).completeMillis();
    store(run, link.record(completeMillis));
    return result;
  }

  private Optional<Survey> listBuckets() {
    try {
      return Optional.of(known.list(link).whole());
    } catch (StoppedException e) {
      failures.add(e);
      return Optional.empty();
    }
  }

  private void confirm(Optional<Survey> list, long startMillis) {
    list.ifPresent(it -> needsSurvey = !known.confirm(it, places.keySet(), startMillis));
  }

  private void copyChanges(FollowingCopy run, Optional<Survey> survey) {
    if (plan.checksMembers()) failures.attempt(this::checkMembers);
    readFeeds();
    survey.ifPresent(this::follow);
    for (BucketRound each : buckets)
      if (each.isRead()) failures.attempt(() -> each.readLists(budget));
    copy(run);
    buckets.forEach(each -> places.put(each.bucket(), each.place()));
    survey.ifPresent(this::dropEmptyBuckets);
  }

  private MirrorKeys checkTarget() {
    MirrorKeys keys = MirrorKeys.of(link.target().records(), link.id());
    if (link.ownRecord(keys).round() >= link.folder().writer().run())
      throw new CannotContinueException(
          "A second mirror runs with a copy of the folder. Use only one of them.");
    return keys;
  }

  private Survey survey() {
    link.source().findMembers();
    link.target().findMembers();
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
    places.forEach(
        (bucket, place) -> {
          if (link.selection().contains(Scope.of(bucket)))
            buckets.add(new BucketRound(link, bucket, place));
        });
    Collections.shuffle(buckets);
    failures.forEach(buckets, each -> each.readFeed(budget));
    if (!buckets.isEmpty() && buckets.stream().noneMatch(BucketRound::isRead))
      throw failures.first().orElseThrow();
  }

  /** Copies the properties, and adds the new buckets and the conflicts to this round. */
  private void follow(Survey survey) {
    NodeSession session = link.target().session();
    RingSchema before = RingSchema.read(session);
    List<Bucket> added = new ArrayList<>();
    for (Bucket bucket : survey.buckets())
      if (!places.containsKey(bucket) && survey.hasFeed(bucket)) {
        boolean isChecked = failures.attempt(() -> requireEmpty(bucket, before));
        if (isChecked) added.add(bucket);
        needsSurvey |= !isChecked;
      }
    SchemaCopy schema = SchemaCopy.run(survey, before, session);
    link.folder().conflicts().replace(schema.conflicts());
    for (BucketRound each : buckets)
      if (each.isRead()) each.retry(link.folder().conflicts().keysIn(each.bucket()));
    begin(added.stream().filter(schema::canStore).toList());
  }

  private void requireEmpty(Bucket bucket, RingSchema target) {
    if (target.types().containsKey(bucket.type()) && hasKeysAtTarget(bucket))
      throw Link.filledBucket(bucket);
  }

  private boolean hasKeysAtTarget(Bucket bucket) {
    return new RingProperties(link.target().session(), false).hasKeys(Scope.of(bucket));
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

  /** A bucket without keys at both ends needs no feed. A later list finds its next key. */
  private void dropEmptyBuckets(Survey survey) {
    if (survey.failure().isPresent()) return;
    Set<Bucket> present = survey.buckets();
    for (BucketRound each : buckets)
      if (each.isComplete() && !each.hasNames() && !present.contains(each.bucket()))
        failures.attempt(
            () -> {
              if (!hasKeysAtTarget(each.bucket())) places.remove(each.bucket());
            });
  }

  private Result result() {
    boolean isComplete =
        failures.first().isEmpty() && buckets.stream().allMatch(BucketRound::isComplete);
    if (!isComplete && buckets.stream().noneMatch(it -> it.hasNames() || it.hasBacklog()))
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
    link.folder().store(record.round(), places);
    link.folder().publish(record);
  }
}
