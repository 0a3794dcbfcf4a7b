package io.gramme.service.backup.files;

import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.model.NodeId;
import io.gramme.storage.engine.DirectoryRefusedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The backups that are not read because they can bring deleted keys back, and what operators have
 * to know about them.
 *
 * <p>The backup of a former member is left out, unless the operator has named it. It stays in a
 * shared folder, and has keys that the ring has deleted and reaped since. The same holds for a
 * member's backup that is older than a reaping, unless the operator has named its file. A pattern
 * of the shell names them too, so a command that uses their keys also needs {@code --force}.
 */
public final class LeftOutBackups {

  private static final String OUTDATED =
      "backup of %s is older than deletes that the ring has reaped";

  private final List<String> otherHistories;
  private final Set<Path> manifests = new HashSet<>();
  private final SortedMap<NodeId, Path> ofFormerMembers = new TreeMap<>();
  private final Map<Path, NodeId> outdated = new LinkedHashMap<>();

  /** The backups that can bring deleted keys back and are read, each with the reason. */
  private final Map<Path, String> named = new LinkedHashMap<>();

  /**
   * Decides on each backup.
   *
   * @param backups the intact backups of the selection, by their manifest files
   * @param state the ring states of all of them, merged
   */
  LeftOutBackups(BackupSelection selection, Map<Path, UnpackedBackup> backups, RingState state) {
    otherHistories = selection.otherHistories();
    Map<Path, UnpackedBackup> others = new LinkedHashMap<>();
    backups.forEach((manifest, backup) -> {
      if (isOfFormerMember(backup, state) && !selection.named().contains(manifest)) {
        manifests.add(manifest);
        ofFormerMembers.put(backup.node(), manifest);
      } else {
        others.put(manifest, backup);
      }
    });
    others.values().forEach(each -> ofFormerMembers.remove(each.node()));
    List<BackupManifest> peers = others.values().stream().map(UnpackedBackup::backup).toList();
    others.forEach((manifest, each) -> {
      if (isOfFormerMember(each, state)) {
        named.put(manifest, "backup of %s is that of a former member".formatted(each.node()));
      } else if (BackupAge.canReviveKeys(each.backup(), peers)) {
        if (selection.namedFiles().contains(manifest))
          named.put(manifest, OUTDATED.formatted(each.node()));
        else outdated.put(manifest, each.node());
      }
    });
    manifests.addAll(outdated.keySet());
  }

  private static boolean isOfFormerMember(UnpackedBackup backup, RingState state) {
    return backup.state().ring().isPresent()
        && state.ring().filter(ring -> !ring.participants().contains(backup.node())).isPresent();
  }

  /** The manifest files of the backups that are left out. */
  Set<Path> manifests() {
    return Set.copyOf(manifests);
  }

  /** Sentences for operators that name each backup that is left out, and how to include it. */
  public List<String> sentences() {
    List<String> sentences = new ArrayList<>(otherHistories);
    outdated.forEach((manifest, node) ->
        sentences.add(
            ("The %s, and is left out. If it has the only copy of keys, also name %s, and add"
                    + " --force; deleted keys can then return.")
                .formatted(OUTDATED.formatted(node), manifest)));
    ofFormerMembers.forEach((node, manifest) ->
        sentences.add(
            ("The backup of the former member %s is left out. If it has the only copy of keys"
                    + " (n_val 1 after force-remove), also name %s, and add --force; deleted keys"
                    + " can then return.")
                .formatted(node, manifest.getParent())));
    return sentences;
  }

  /** A warning on each backup that is read only because the operator has named it. */
  public List<String> warnings() {
    return named.entrySet().stream()
        .map(it ->
            "the %s, so deleted keys can return from %s.".formatted(it.getValue(), it.getKey()))
        .toList();
  }

  /**
   * Requires that there are no {@link #warnings}.
   *
   * @param outcome the beginning of the refusal
   * @throws DirectoryRefusedException with the warnings and the choices
   */
  public void requireNoneNamed(String outcome) {
    if (named.isEmpty()) return;
    List<String> lines = new ArrayList<>(warnings());
    lines.replaceAll(warning -> outcome + ": " + warning);
    lines.add("Name only the backups of one run of backup --all, or add --force to accept that.");
    throw new DirectoryRefusedException(String.join(System.lineSeparator(), lines));
  }
}
