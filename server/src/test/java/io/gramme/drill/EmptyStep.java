package io.gramme.drill;

import java.util.List;

/** Empties buckets. A later step of this kind continues an interrupted one. */
final class EmptyStep {

  private EmptyStep() {}

  static void perform(Scene scene) {
    Bucket other = scene.one(scene.model().buckets());
    if (scene.random().nextInt(4) > 0) empty(scene, Bucket.CARTS);
    if (other != Bucket.CARTS) empty(scene, other);
  }

  static void empty(Scene scene, Bucket bucket) {
    Model model = scene.model();
    boolean resets = scene.is("reset") && bucket != Bucket.SINGLE;
    String command = "empty " + bucket.words() + " --yes" + (resets ? " --reset-properties" : "");
    Outcome outcome = scene.atRing(scene.interruption(2), command);
    if (!outcome.isDone()) {
      bucket.keys().forEach(key -> model.permit(key, Permitted.ABSENT));
      if (!outcome.isInterrupted() && scene.repeatsAfter(outcome, List.of(bucket)))
        empty(scene, bucket);
      return;
    }
    boolean lacksQuorum =
        model.has(bucket, "pw", "all")
            && bucket.keys().stream()
                .anyMatch(
                    key -> !model.stored(key).mayBeAbsent() && scene.ring().lacksPrimary(key));
    if (lacksQuorum) scene.report("a delete needs the stopped member, but %s", outcome);
    bucket.keys().forEach(key -> model.put(key, Permitted.ABSENT));
    if (resets) model.resetProperties(bucket);
  }
}
