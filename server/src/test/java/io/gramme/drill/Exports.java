package io.gramme.drill;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The exports of an operator. The next step continues one that has not ended, at any ring. */
final class Exports {

  /** A run that has not ended, with the content of its ring then. */
  private record Attempt(History history, Model content) {}

  private final List<Attempt> attempts = new ArrayList<>();

  boolean isUnfinished() {
    return !attempts.isEmpty();
  }

  void perform(Scene scene) {
    if (scene.is("bucket") && attempts.isEmpty()) {
      Bucket bucket = scene.one(scene.model().buckets());
      export(scene, bucket.words(), scene.world().newPath("export"), List.of(bucket));
      return;
    }
    boolean isInterrupted = isInterrupted(scene);
    // A large value slows every audit, so it stays only for this run.
    if (isInterrupted) writeArchive(scene, Bucket.LARGE);
    export(scene, "", scene.world().folder.resolve("all.jsonl"), scene.model().buckets());
    if (isInterrupted) writeArchive(scene, "");
  }

  private boolean isInterrupted(Scene scene) {
    return scene.is("interrupted") && attempts.isEmpty();
  }

  private static void writeArchive(Scene scene, String suffix) {
    Key key = Bucket.ARCHIVE.keys().get(0);
    String text = scene.world().newText() + suffix;
    scene.note("write %s to %s", text, key);
    scene.client().write(key, text);
  }

  private void export(Scene scene, String selection, Path file, List<Bucket> buckets) {
    boolean isInterrupted = isInterrupted(scene);
    Path position = Path.of(file + ".position");
    Outcome outcome =
        scene.atRing(
            any -> isInterrupted && Files.exists(position), "export " + selection + " -o " + file);
    if (outcome.isDone()) {
      compare(scene, file, buckets);
      attempts.clear();
      Folders.deleteFile(file);
      return;
    }
    Fault.require(Files.notExists(file), "there is a file, although %s", outcome);
    if (selection.isEmpty()) attempts.add(new Attempt(scene.ring().history, scene.model().copy()));
    if (!outcome.isInterrupted() && scene.repeatsAfter(outcome, buckets))
      export(scene, selection, file, buckets);
  }

  private void compare(Scene scene, Path file, List<Bucket> buckets) {
    List<Key> keys = buckets.stream().flatMap(bucket -> bucket.keys().stream()).toList();
    String what = attempts.isEmpty() ? "export" : "continued export";
    ExportFile.read(file)
        .differences(keys, key -> permitted(scene.ring(), key))
        .ifPresent(text -> scene.report("in the %s of %s, %s", what, scene.ring(), text));
  }

  /** The only position lies behind the archive, which is the first bucket of its type. */
  private static boolean isBeforePosition(Bucket bucket) {
    return bucket == Bucket.ARCHIVE || bucket.type.compareTo(Bucket.ARCHIVE.type) < 0;
  }

  /** The part before the position can be from an attempt at the same ring. */
  private Permitted permitted(Ring ring, Key key) {
    return attempts.stream()
        .filter(it -> isBeforePosition(key.bucket()) && it.history().equals(ring.history))
        .map(it -> it.content().visible(key))
        .reduce(ring.model.visible(key), Permitted::or);
  }
}
