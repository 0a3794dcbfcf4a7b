package io.gramme.drill;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Makes backups, and reads them without a node. */
final class BackupSteps {

  private BackupSteps() {}

  /** Backs up all members that run. After a complete night, it verifies the folder. */
  static void backUp(Scene scene) {
    Ring ring = scene.ring();
    if (scene.is("one-by-one")) {
      scene.world().backups.awaitNextNight(false);
      Commands commands = scene.world().commands;
      // The manual forbids a pause between them.
      Waiting.together(
          ring.running(), id -> commands.on(ring.host(id)).run("backup").requireDone());
      Night.Form form = ring.isWhole() ? Night.Form.ONE_BY_ONE : Night.Form.ONE_MEMBER;
      scene.world().backups.onBackups(ring, form, ring.running());
    } else if (ring.isWhole()) backUpAll(scene);
    else {
      scene.world().backups.awaitNextNight(true);
      onFailedRun(scene, scene.atRing("backup --all %s", keepOption(scene)), scene.victim());
    }
    scene.world().backups.audit();
    if (ring.isWhole()) verify(scene);
  }

  static void backUpAll(Scene scene) {
    Ring ring = scene.ring();
    scene.world().backups.awaitNextNight(true);
    scene.atRing("backup --all %s", keepOption(scene)).requireDone();
    scene.world().backups.onBackups(ring, Night.Form.COMPLETE_RUN, ring.running());
    if (keep(scene) > 0) scene.world().backups.onPruned(ring, keep(scene));
    ring.hasFailedBackup = false;
  }

  /** Backs up all members while one cannot write to its folder. */
  static void backUpWithFailure(Scene scene) {
    scene.world().backups.awaitNextNight(true);
    String id = scene.victim();
    Path folder = Folders.create(scene.world().backups.path.resolve(id));
    Path away = scene.world().newPath("unavailable");
    scene.note("make %s unavailable", folder);
    Folders.move(folder, away);
    Folders.write(folder, List.of());
    Outcome run = scene.atRing("backup --all %s", keepOption(scene));
    Folders.deleteFile(folder);
    Folders.move(away, folder);
    scene.ring().hasFailedBackup = true;
    onFailedRun(scene, run, id);
  }

  static void backUpOne(Scene scene, String id) {
    scene.world().backups.awaitNextNight(false);
    Host host = scene.ring().host(id);
    scene.world().commands.on(host).run("backup").requireDone();
    String ring = Response.document(host, "/internal/self").path("ring_id").asText();
    Fault.require(
        Response.document(host, "/admin/backups").path("ring_id").asText().equals(ring),
        "the backup of %s does not name its ring",
        id);
    scene.world().backups.onBackups(scene.ring(), Night.Form.ONE_MEMBER, List.of(id));
  }

  private static void onFailedRun(Scene scene, Outcome run, String failed) {
    Fault.require(!run.isDone() && run.says(failed), "%s has no backup, but %s", failed, run);
    List<String> others = new ArrayList<>(scene.ring().members.keySet());
    others.remove(failed);
    scene.world().backups.onBackups(scene.ring(), Night.Form.FAILED_RUN, others);
  }

  private static int keep(Scene scene) {
    return scene.variant().startsWith("keep-") ? Integer.parseInt(scene.variant().substring(5)) : 0;
  }

  private static String keepOption(Scene scene) {
    return keep(scene) == 0 ? "" : "--keep " + keep(scene);
  }

  /** Verifies the backups and exports them: the whole folder, or the files of any night. */
  static void read(Scene scene) {
    Path file = scene.world().newPath("export");
    Function<String, Outcome> export =
        from -> scene.world().commands.run("export --from-backup %s -o %s", from, file);
    if (scene.is("folder")) verify(scene);
    Use use =
        scene.is("folder")
            ? useFolder(scene, export)
            : useFiles(scene.one(scene.world().backups.completeNights()), export);
    Model content = use.choice().content();
    if (use.hasWarned())
      use.choice().uncovered().forEach(it -> content.permit(it, Permitted.ABSENT));
    ExportFile.read(file)
        .differences(content.keys(), content::visible)
        .ifPresent(text -> scene.report("in the export from backups, %s", text));
    Folders.deleteFile(file);
  }

  private static void verify(Scene scene) {
    Use use = useFolder(scene, from -> scene.world().commands.run("backup verify %s", from));
    BackupChoice choice = use.choice();
    boolean isOfRuns =
        choice.backups().stream()
            .map(it -> it.night().form())
            .allMatch(Set.of(Night.Form.COMPLETE_RUN, Night.Form.FAILED_RUN)::contains);
    if (isOfRuns && !choice.uncovered().isEmpty())
      scene.report("the last run lacks %s, but %s", choice.uncovered(), use.outcome());
  }

  /** A command that has read backups with success. */
  record Use(BackupChoice choice, Outcome outcome) {
    boolean hasWarned() {
      return outcome.says("Warning");
    }
  }

  /**
   * Gives a command the whole folder. It must refuse if the choice is open, and may refuse if the
   * last night is incomplete. The remedy is to name the files of a complete night.
   */
  static Use useFolder(Scene scene, Function<String, Outcome> command) {
    BackupFolder folder = scene.world().backups;
    Outcome outcome = command.apply(folder.path.toString());
    if (outcome.isDone()) {
      if (folder.leavesChoiceOpen())
        scene.report("the choice of a history is open, but %s", outcome);
      return new Use(folder.newest(), outcome);
    }
    Fault.require(outcome.exit() == Outcome.REFUSED, "%s", outcome);
    if (!folder.leavesChoiceOpen() && folder.newest().isComplete())
      scene.report("the newest backups are complete, but %s", outcome);
    return useFiles(folder.lastCompleteNight(), command);
  }

  static Use useFiles(BackupChoice night, Function<String, Outcome> command) {
    return new Use(night, command.apply(night.files()).requireDone());
  }
}
