package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.PrintableText;
import io.gramme.service.backup.files.BackupCoverage;
import io.gramme.service.backup.files.KeyCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The result of a restore into a ring. It is a success only if nothing is missing.
 *
 * @param coverage the partitions that the backups contain
 * @param leftOut a sentence for each backup of a former member that is not sent
 * @param users the users in the backups, which the ring does not receive
 * @param properties the changes of types and buckets
 * @param inBackups the distinct keys of all backups
 */
record UploadReport(
    BackupCoverage coverage,
    List<String> leftOut,
    SortedSet<String> users,
    PropertyRestore.Result properties,
    KeyCounts inBackups,
    Sent sent) {

  /** The maximum number of keys, and of users, that a report names. */
  static final int MAX_NAMED = 20;

  /**
   * What the ring has received.
   *
   * @param keys the keys that a quorum has stored
   * @param incomplete the partitions of the backups that have other keys
   * @param tooLarge the paths of the first {@link #MAX_NAMED} keys that are too large for the node
   * @param pendingRepair the members that lack replicas until a range repair
   * @param hidden the values that tombstones of the ring hide
   * @param stop the failure that ended the restore
   * @param hadEnded whether an earlier run had ended the restore, so that this one has only read
   * @param isRingClosed whether the ring still rejects clients
   */
  record Sent(
      KeyCounts keys,
      SortedSet<Integer> incomplete,
      List<String> tooLarge,
      List<String> pendingRepair,
      HiddenValues hidden,
      Optional<StoppedException> stop,
      boolean hadEnded,
      boolean isRingClosed) {}

  NodeResponse.Exit exit() {
    return sent.stop()
        .map(StoppedException::exit)
        .orElse(problems().isEmpty() ? NodeResponse.Exit.DONE : NodeResponse.Exit.REFUSED);
  }

  /** Returns the changes and the counts. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (!properties.createdTypes().isEmpty())
      lines.add("Created bucket types: " + String.join(", ", properties.createdTypes()));
    if (properties.changed() > 0)
      lines.add(
          "Number of buckets and existing types whose properties were set as in the backups: "
              + properties.changed());
    properties.kept().forEach(each -> lines.add("Unchanged: " + each));
    if (!sent.pendingRepair().isEmpty())
      lines.add(
          "Members that receive their replicas later, by a repair: "
              + String.join(", ", sent.pendingRepair()));
    lines.addAll(leftOut);
    if (!users.isEmpty()) lines.add(usersSentence());
    if (coverage.isComplete()) lines.addAll(coverage.sentences());
    lines.add("Keys in the backups: " + counted(inBackups));
    lines.add(
        sent.hadEnded()
            ? "An earlier run has sent all keys, and the ring still has them."
            : "Keys sent: " + counted(sent.keys()));
    if (inBackups.expired() > 0) lines.add(KeyCounts.sentenceOfExpired(inBackups.expired()));
    lines.add("Missing partitions: " + missingPartitions().size() + " of " + coverage.partitions());
    return lines;
  }

  private String usersSentence() {
    int others = users.size() - MAX_NAMED;
    return "Users and their grants are not restored. Add those that the ring needs: %s%s"
        .formatted(
            String.join(", ", users.stream().limit(MAX_NAMED).toList()),
            others > 0 ? " and " + others + " more" : "");
  }

  private static String counted(KeyCounts counts) {
    return counts.keys()
        + (counts.deleted() == 0 ? "" : ", and " + counts.deleted() + " deleted or expired");
  }

  /** Returns sentences that name what is missing; empty after a success. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (!coverage.isComplete()) problems.addAll(coverage.sentences());
    for (String key : sent.tooLarge())
      problems.add(
          "The key "
              + PrintableText.of(key)
              + " is too large for the node. Raise gramme.http.max-value-bytes on all nodes, and"
              + " repeat the command.");
    if (sent.hidden().keys() > 0)
      problems.add(
          "The restore is incomplete: " + sent.hidden().clause() + ". " + DeleteChecks.REMEDY);
    sent.stop().ifPresent(stop -> problems.add(stop.getMessage()));
    if (sent.stop().isPresent() && !sent.incomplete().isEmpty()) problems.add(unsent());
    if (sent.isRingClosed())
      problems.add("The ring rejects clients until a run of this command has sent all keys.");
    return problems;
  }

  private String unsent() {
    return "The restore is incomplete: keys of the partitions "
        + sent.incomplete().first()
        + " to "
        + sent.incomplete().last()
        + " are not sent. Repeat the command: it sends all keys again.";
  }

  ObjectNode document() {
    ObjectNode tree = NodeSession.document().put("complete", problems().isEmpty());
    tree.put("keys", inBackups.keys()).put("deleted_keys", inBackups.deleted());
    tree.put("keys_sent", sent.keys().keys()).put("deleted_keys_sent", sent.keys().deleted());
    tree.put("hidden_keys", sent.hidden().keys()).put("expired_keys", inBackups.expired());
    tree.put("partitions", coverage.partitions());
    coverage.membersWithoutBackup().stream()
        .map(NodeId::value)
        .forEach(tree.putArray("members_without_backup")::add);
    leftOut.forEach(tree.putArray("left_out")::add);
    users.forEach(tree.putArray("users_not_restored")::add);
    coverage.sentences().forEach(tree.putArray("coverage_sentences")::add);
    missingPartitions().forEach(tree.putArray("missing_partitions")::add);
    properties.createdTypes().forEach(tree.putArray("created_types")::add);
    tree.put("changed_properties", properties.changed());
    properties.kept().forEach(tree.putArray("kept_properties")::add);
    sent.pendingRepair().forEach(tree.putArray("pending_repair")::add);
    String reason = String.join("; ", problems());
    if (exit() == NodeResponse.Exit.REFUSED) tree.put("refused", reason);
    return reason.isEmpty() ? tree : tree.put("error", reason);
  }

  private SortedSet<Integer> missingPartitions() {
    SortedSet<Integer> missing = new TreeSet<>(coverage.missingPartitions());
    missing.addAll(sent.incomplete());
    return missing;
  }
}
