package io.gramme.drill;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The imports of an operator. The next step continues one that has not ended, at any ring. */
final class Imports {

  private static final String ADD_MISSING = "--add-missing";
  private static final String OVERWRITE = "--overwrite";

  /**
   * An import of one bucket.
   *
   * @param rows the states of the keys in its file
   * @param attempts the content of each ring after the first run there that has not ended
   */
  private record Job(
      Path file,
      Bucket bucket,
      Map<Key, Permitted> rows,
      String option,
      Map<History, Model> attempts) {

    Job with(String other) {
      return new Job(file, bucket, rows, other, new HashMap<>());
    }

    String command() {
      return "import %s --state %s.state %s".formatted(file, file, option);
    }
  }

  private Optional<Job> unfinished = Optional.empty();

  boolean isUnfinished() {
    return unfinished.isPresent();
  }

  void perform(Scene scene) {
    if (scene.is("verify")) {
      Job job = newJob(scene, "");
      Outcome verify = scene.atRing("import %s --verify", job.file());
      Fault.require(!verify.isDone(), "the ring lacks the values, but %s", verify);
      scene.atRing("import %s --dry-run", job.file());
      return;
    }
    String option =
        switch (scene.variant()) {
          case "protect" -> "";
          case "interrupted" -> scene.one(List.of("", ADD_MISSING, OVERWRITE));
          default -> "--" + scene.variant();
        };
    Job job = unfinished.orElseGet(() -> newJob(scene, option));
    unfinished = Optional.empty();
    if (!run(scene, job)) unfinished = Optional.of(job);
  }

  /** Brings a bucket back from backups, as the manual does after a wrong {@code empty}. */
  void bringBack(Scene scene, BackupChoice night) {
    Bucket bucket = bucketOf(scene);
    Path file = Path.of(scene.world().newPath("export") + ".jsonl");
    scene
        .world()
        .commands
        .run("export %s -o %s --from-backup %s", bucket.words(), file, night.files())
        .requireDone();
    ExportFile export = ExportFile.read(file);
    Model content = night.content();
    export
        .differences(bucket.keys(), content::visible)
        .ifPresent(text -> scene.report("in the export from backups, %s", text));
    Map<Key, Permitted> rows = new HashMap<>();
    export.keys().forEach((key, texts) -> rows.put(key, Permitted.of(texts)));
    // Siblings need a bucket that keeps them.
    if (content.keepsSiblings(bucket) && !scene.model().keepsSiblings(bucket))
      PropertySteps.set(scene, bucket, Map.of("allow_mult", "true"));
    if (scene.ring().mayLackQuorum(bucket) || scene.model().mayBeEmpty(bucket)) scene.makeWhole();
    boolean getsProperties = scene.model().mayBeEmpty(bucket);
    String option = scene.one(List.of(ADD_MISSING, OVERWRITE));
    Job job = new Job(file, bucket, rows, option, new HashMap<>());
    scene.atRing(any -> false, job.command()).requireDone();
    if (getsProperties) PropertySteps.adopt(scene.ring(), bucket, content);
    rows.keySet().forEach(key -> scene.model().put(key, effect(scene.ring(), job, key)));
  }

  private static Bucket bucketOf(Scene scene) {
    List<Bucket> buckets =
        new ArrayList<>(
            List.of(Bucket.PLAIN, Bucket.SINGLE, Bucket.CARTS, Bucket.TAGS, Bucket.NAMES));
    buckets.retainAll(scene.model().buckets());
    Bucket any = scene.one(buckets);
    return buckets.stream().filter(scene.model()::isEmpty).findFirst().orElse(any);
  }

  private static Job newJob(Scene scene, String option) {
    Bucket bucket = bucketOf(scene);
    Map<Key, Permitted> rows = new HashMap<>();
    List<String> lines = new ArrayList<>();
    for (Key key : bucket.keys()) {
      if (!rows.isEmpty() && scene.random().nextInt(6) == 0) continue;
      String text = scene.world().newText();
      rows.put(key, Permitted.of(Set.of(text)));
      lines.add(line(key, text));
    }
    Path file = Path.of(scene.world().newPath("import") + ".jsonl");
    Folders.write(file, lines);
    return new Job(file, bucket, rows, option, new HashMap<>());
  }

  private static String line(Key key, String text) {
    Bucket bucket = key.bucket();
    String content =
        bucket.form == Bucket.Form.SET
            ? "'datatype':'set','value':['" + text + "']"
            : "'siblings':[{'content_type':'application/json','value_encoding':'json','value':%s}]"
                .formatted(bucket.value(text));
    return "{'type':'%s','bucket':'%s','key':'%s',%s}"
        .formatted(bucket.type, bucket, key.name(), content)
        .replace('\'', '"');
  }

  /** Returns whether the import has ended. */
  private boolean run(Scene scene, Job job) {
    Ring ring = scene.ring();
    boolean mayBegin =
        !job.option().isEmpty()
            || ring.model.mayBeEmpty(job.bucket())
            || job.attempts().containsKey(ring.history);
    Outcome outcome = scene.atRing(scene.interruption(3), job.command());
    if (job.option().isEmpty() && outcome.says("is not empty")) {
      outcome.requireRefusal(ADD_MISSING);
      Fault.require(!ring.model.isEmpty(job.bucket()), "the bucket is empty, but %s", outcome);
      scene.world().audit(ring);
      Job remedy = job.with(ADD_MISSING);
      if (!run(scene, remedy)) unfinished = Optional.of(remedy);
      return true;
    }
    boolean mayReject = job.rows().keySet().stream().anyMatch(key -> isChanged(ring, job, key));
    if (outcome.isDone() || mayReject && outcome.says("rejected.jsonl")) {
      Fault.require(mayBegin, "the bucket has keys, but %s", outcome);
      job.rows().keySet().forEach(key -> ring.model.put(key, effect(ring, job, key)));
      return true;
    }
    if (mayBegin) onUnknownOutcome(ring, job);
    return !outcome.isInterrupted()
        && scene.repeatsAfter(outcome, List.of(job.bucket()))
        && run(scene, job);
  }

  private static void onUnknownOutcome(Ring ring, Job job) {
    Map<Key, Permitted> effects = new HashMap<>();
    job.rows().keySet().forEach(key -> effects.put(key, effect(ring, job, key)));
    effects.forEach(ring.model::permit);
    job.attempts().putIfAbsent(ring.history, ring.model.copy());
  }

  /** The state of a key after the whole import. It may have passed one that has changed since. */
  private static Permitted effect(Ring ring, Job job, Key key) {
    Permitted row = job.rows().get(key);
    Permitted stored = ring.model.stored(key);
    Permitted equal = ring.model.equalTo(key, row);
    Permitted effect = job.option().equals(OVERWRITE) ? row.or(equal) : stored.ifAbsent(row);
    if (!isChanged(ring, job, key)) return effect;
    if (!job.option().isEmpty()) return effect.or(stored);
    return stored.mergedWith(key, row);
  }

  private static boolean isChanged(Ring ring, Job job, Key key) {
    return job.attempts().containsKey(ring.history)
        && ring.model.hasChanged(key, job.attempts().get(ring.history));
  }
}
