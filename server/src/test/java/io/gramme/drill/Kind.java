package io.gramme.drill;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * The kinds of steps, with their variants.
 *
 * <p>An ordered pair of kinds is <em>possible</em> unless the first never leaves the members as the
 * second needs them. At most one member of a ring is stopped between two steps.
 */
enum Kind {
  WRITE(Members.ANY, DataSteps::write, "values siblings"),
  DELETE(Members.ANY, DataSteps::delete, "keys elements"),
  EXPIRE(Members.ANY, DataSteps::expire, "values"),
  REAP(Members.ALL, DataSteps::reap, "keys"),
  STOP(Members.STOPS_ONE, MemberSteps::stop, "one"),
  START(Members.STARTS_ONE, Scene::makeWhole, "one"),
  WIPE(Members.ENDS_WITH_ALL, DiskSteps::wipe, "one snapshot"),
  OLD_DISK(Members.ENDS_WITH_ALL, DiskSteps::startOld, "latest any"),
  DISASTER(Members.ENDS_WITH_ALL, DisasterStep::perform, "two three all"),
  MOVE(Members.ENDS_WITH_ALL, MemberSteps::move, "one all"),
  RESIZE(Members.ENDS_WITH_ALL, MemberSteps::resize, "commit resize"),
  REPLACE(Members.ENDS_WITH_ALL, MemberSteps::replace, "one"),
  PROPS(Members.ANY, PropertySteps::change, String.join(" ", PropertySteps.CHANGES)),
  USER(Members.ANY, SecuritySteps::replaceUser, "replace"),
  ROTATE(Members.ANY, SecuritySteps::rotate, "begin finish"),
  BACKUP(Members.ANY, BackupSteps::backUp, "all keep-1 keep-2 one-by-one"),
  FAILED_BACKUP(Members.ANY, BackupSteps::backUpWithFailure, "all keep-1"),
  READ_BACKUPS(Members.ANY, BackupSteps::read, "folder files"),
  RESTORE_RING(
      Members.ENDS_WITH_ALL, RestoreSteps::inPlace, "newest earlier newest-key earlier-key"),
  RESTORE_BESIDE(Members.ANY, RestoreSteps::beside, "newest earlier newest-key earlier-key"),
  RESTORE_NODE(Members.ANY, DiskSteps::restore, "at-once later last"),
  RESTORE_INTO(Members.ANY, RestoreSteps::into, "new interrupted own"),
  NEW_RING(Members.ANY, RingSteps::createAnother, "beside in-place"),
  EMPTY(Members.ANY, EmptyStep::perform, "plain reset interrupted"),
  IMPORT(
      Members.ANY,
      scene -> scene.world().imports.perform(scene),
      "protect add-missing overwrite verify interrupted"),
  EXPORT(Members.ANY, scene -> scene.world().exports.perform(scene), "all bucket interrupted"),
  MIRROR(Members.ALL, scene -> scene.world().mirrors.perform(scene), "once interrupted");

  /** With which members a step can begin and end. */
  private enum Members {
    /** It works with and without a stopped member, and some variant leaves that one stopped. */
    ANY,
    /** It works in both cases, and ends with all members running. */
    ENDS_WITH_ALL,
    /** By the manual, it waits for all members. */
    ALL,
    STOPS_ONE,
    STARTS_ONE
  }

  final List<String> variants;
  final Consumer<Scene> action;
  private final Members members;

  Kind(Members members, Consumer<Scene> action, String variants) {
    this.members = members;
    this.action = action;
    this.variants = List.of(variants.split(" "));
  }

  static Kind parse(String word) {
    return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  boolean canFollow(Kind first) {
    return first.canEnd(true) && canBegin(true) || first.canEnd(false) && canBegin(false);
  }

  boolean isPossibleAt(Ring ring) {
    return canBegin(ring.isWhole()) && (this != OLD_DISK || !DiskSteps.oldDisksFor(ring).isEmpty());
  }

  private boolean canBegin(boolean isWhole) {
    return switch (members) {
      case ANY, ENDS_WITH_ALL -> true;
      case ALL, STOPS_ONE -> isWhole;
      case STARTS_ONE -> !isWhole;
    };
  }

  private boolean canEnd(boolean isWhole) {
    return members == Members.ANY || isWhole != (members == Members.STOPS_ONE);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
