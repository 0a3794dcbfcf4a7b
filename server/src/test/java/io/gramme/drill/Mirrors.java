package io.gramme.drill;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The runs of a mirror into the other site. All use one folder, whichever rings they meet. */
final class Mirrors {

  private static final int MAX_REMEDIES = 5;

  /** The permissions that the manual lists for the two users of a mirror. */
  private static final String AT_SOURCE =
      "get,index,list_keys,list_buckets,get_bucket,get_bucket_type,observe";

  private static final String AT_TARGET =
      "get,put,index,list_buckets,get_bucket,set_bucket,get_bucket_type,set_bucket_type,observe,operate";

  /** The content of each target after the last run into it. */
  private final Map<History, Model> afterLastRun = new HashMap<>();

  private int folders;

  void perform(Scene source) {
    World world = source.world();
    Site site = source.otherSite();
    Scene target = source.at(site.ring.orElseGet(() -> RingSteps.createWithTypes(world, site)));
    target.makeWhole();
    for (Bucket bucket : world.buckets)
      if (source.model().has(bucket, "gramme_changes", "false"))
        PropertySteps.set(source, bucket, Map.of("gramme_changes", "true"));
    String name = "mirror-" + world.newText();
    String users =
        Login.add(world, source.ring(), name, AT_SOURCE).options("--from-")
            + " "
            + Login.add(world, target.ring(), name, AT_TARGET).options("--");
    boolean resynchronizes = wasWrittenByClients(target.ring());
    for (int remedies = 0; ; remedies++) {
      Outcome outcome = run(source, target.ring(), resynchronizes ? users + " --resync" : users);
      if (outcome.isDone() || outcome.isInterrupted()) break;
      Fault.require(outcome.exit() == Outcome.REFUSED, "%s", outcome);
      Fault.require(remedies < MAX_REMEDIES, "the remedies do not help: %s", outcome);
      world.audit(target.ring());
      resynchronizes |= followRemedy(source, target, outcome);
      if (outcome.says("without --resync")) resynchronizes = false;
    }
    afterLastRun.put(target.ring().history, target.model().copy());
  }

  /** The manual forbids that, and only a resynchronization repairs it. */
  private boolean wasWrittenByClients(Ring target) {
    Model mirrored = afterLastRun.getOrDefault(target.history, target.model);
    return target.model.keys().stream().anyMatch(key -> target.model.hasChanged(key, mirrored));
  }

  private Outcome run(Scene source, Ring target, String options) {
    Path state = source.world().folder.resolve("mirror" + folders);
    String command =
        "mirror --from %s --into %s --state %s --once %s"
            .formatted(source.ring().address(), target.address(), state, options);
    Outcome outcome = source.world().commands.run(target, source.interruption(12), command);
    Model content = source.model();
    if (outcome.isDone()) {
      for (Bucket bucket : content.buckets())
        content.properties(bucket).forEach((name, value) -> target.model.set(bucket, name, value));
      for (Key key : content.keys()) {
        Permitted copied = content.visible(key);
        target.model.put(key, copied.or(target.model.equalTo(key, copied)));
      }
    } else if (outcome.isInterrupted() || outcome.says("Conflicts:")) {
      for (Key key : content.keys()) target.model.permit(key, content.visible(key));
      for (Bucket bucket : content.buckets()) PropertySteps.adopt(target, bucket, content);
    }
    return outcome;
  }

  /** Does what a refusal asks for. Returns whether that is a resynchronization. */
  private boolean followRemedy(Scene source, Scene target, Outcome refusal) {
    if (refusal.says("mirror end --node")) source.atRing("mirror end").requireDone();
    else if (refusal.says("empty the bucket")) emptyAll(target);
    else if (refusal.says("a client has written the key at the target")) {
      // The manual's remedy is a delete at the target.
      emptyAll(target);
      return true;
    } else if (refusal.says("empty buckets there, and a new folder")) {
      emptyAll(target);
      folders++;
    } else {
      Fault.require(
          refusal.says("--resync") || refusal.says("Conflicts:"), "no remedy: %s", refusal);
      return true;
    }
    return false;
  }

  private static void emptyAll(Scene target) {
    Scene plain = new Scene(target.world(), target.ring(), "plain", target.random());
    for (Bucket bucket : target.model().buckets())
      if (!target.model().isEmpty(bucket)) EmptyStep.empty(plain, bucket);
  }
}
