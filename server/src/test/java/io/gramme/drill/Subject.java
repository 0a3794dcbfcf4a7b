package io.gramme.drill;

import java.util.List;
import java.util.stream.Stream;

/**
 * The kinds of steps of one seed. A fault often needs three or four related steps, which rarely
 * meet in a run with all kinds.
 */
enum Subject {
  EVERYTHING(List.of(Kind.values())),
  BACKUPS_OF_ONE_RING(
      "write reap replace old-disk disaster backup failed-backup read-backups restore-ring"
          + " restore-node user rotate"),
  BULK_WORK("write reap stop start props new-ring empty import export mirror"),
  TWO_RINGS(
      "write reap stop start move old-disk backup restore-ring restore-beside restore-into new-ring"
          + " export mirror rotate");

  final List<Kind> kinds;

  Subject(List<Kind> kinds) {
    this.kinds = kinds;
  }

  Subject(String kinds) {
    this(Stream.of(kinds.split(" ")).map(Kind::parse).toList());
  }

  static Subject of(long seed) {
    return values()[Math.floorMod(seed, values().length)];
  }
}
