package io.gramme.drill;

import static java.util.stream.Collectors.joining;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Backups of one history, at most one of each member, and what they must supply together. */
record BackupChoice(List<Backup> backups) {

  Night newest() {
    return backups.stream().max(Comparator.comparingInt(Backup::number)).orElseThrow().night();
  }

  /** Whether all members have their backup from one moment. */
  boolean isComplete() {
    return newest().isComplete()
        && backups.size() == newest().members().size()
        && backups.stream().allMatch(it -> it.number() == newest().number());
  }

  Optional<Backup> of(String id) {
    return backups.stream().filter(it -> it.id().equals(id)).findFirst();
  }

  String files() {
    return backups.stream().map(it -> it.file().toString()).collect(joining(" "));
  }

  /** The keys of which no backup of the newest moment has a replica. They can be lost. */
  List<Key> uncovered() {
    return newest().content().keys().stream()
        .filter(key -> lastReplica(key) < newest().number())
        .toList();
  }

  /** A key has its state from the last backup with a replica of it, or from a later one. */
  Model content() {
    Model model = newest().content().copy();
    for (Key key : uncovered())
      for (Backup backup : backups)
        if (backup.number() >= lastReplica(key))
          model.permit(key, backup.night().content().stored(key));
    return model;
  }

  private int lastReplica(Key key) {
    return backups.stream()
        .filter(it -> it.hasReplicaOf(key))
        .mapToInt(Backup::number)
        .max()
        .orElse(0);
  }
}
