package io.gramme.cli.copy.mirror;

import io.gramme.cli.copy.files.Selection;
import io.gramme.cli.copy.importing.FollowingCopy;
import io.gramme.cli.copy.mirror.Progress.Rings;
import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.copy.records.RingRetries;
import io.gramme.cli.copy.records.StoredRing;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;

/**
 * What all rounds of a mirror share. Each method throws {@link StoppedException} if a request
 * fails.
 */
record Link(Site source, Site target, Selection selection, MirrorFolder folder, Console console) {

  /** The name of the mirror's key at the target. */
  String id() {
    return MirrorRecord.idOf(folder.writer());
  }

  /**
   * Returns a sender that fails after the node has started again, so that no round ends in another
   * ring than it has begun.
   */
  RecordSender newSender() {
    NodeSession session = target.session();
    RecordSender sender = new RecordSender(session.node(), session.client(), RingRetries.NONE);
    sender.begin();
    return sender;
  }

  /** The writes of the latest run. */
  FollowingCopy run(RecordSender sender, MirrorKeys read) {
    sender.guardBy(folder.lateWrites().guard(read::nowMillis));
    return new FollowingCopy(target.records(), sender, read.page(), folder.writer());
  }

  /** The key of this mirror after the latest run. */
  MirrorRecord record(long completeMillis) {
    return new MirrorRecord(
        id(),
        folder.progress().folder(),
        folder.writer().run(),
        source.name(),
        selection.text(),
        folder.conflicts().count(),
        completeMillis);
  }

  /** Reads the rings that the addresses lead to now. */
  Rings rings() {
    return new Rings(StoredRing.of(source.session()), StoredRing.of(target.session()));
  }

  /**
   * Requires the source of the folder. A cursor shows that only while the mirror follows a bucket.
   *
   * @throws CannotContinueException for another ring
   */
  void requireOwnSource() {
    Rings own = folder.progress().rings();
    folder.bindTo(new Rings(confirmed(own.source(), source, "source"), own.target()));
  }

  /**
   * Requires the target of the folder. A restored copy of it has the key of the mirror too.
   *
   * @throws CannotContinueException for another ring
   */
  void requireOwnTarget() {
    Rings own = folder.progress().rings();
    folder.bindTo(new Rings(own.source(), confirmed(own.target(), target, "target")));
  }

  private static StoredRing confirmed(StoredRing own, Site site, String role) {
    StoredRing current = StoredRing.of(site.session());
    if (own.admits(current)) return own.after(current);
    throw CannotContinueException.needsResync(
        "The %s is another ring than in the last round: it was restored, or %s is the wrong address."
            .formatted(role, site.name()));
  }

  /** Throws if an operator has ended this mirror. */
  void requireNotEnded(MirrorKeys keys) {
    if (keys.ended().contains(id())) throw ended();
  }

  static CannotContinueException ended() {
    return new CannotContinueException(
        "The mirror has ended: an operator has run 'mirror end' at the target, whose clients may"
            + " have written since. A new mirror needs empty buckets there, and a new folder."
            + " Start it without --resync.");
  }

  /**
   * Returns the key of this mirror, if the folder may continue it.
   *
   * @throws CannotContinueException otherwise
   */
  MirrorRecord ownRecord(MirrorKeys keys) {
    requireNotEnded(keys);
    if (keys.records().isEmpty())
      throw CannotContinueException.needsResync(
          "The target lacks the key of this mirror. It was wiped, or is another ring.");
    MirrorRecord record = keys.records().get(0);
    if (!record.folder().equals(folder.progress().folder()))
      throw new CannotContinueException(
          "A mirror with another folder has taken the place of this one. Use only that.");
    if (record.round() < folder.progress().round())
      throw CannotContinueException.needsResync(
          "The target lacks the last rounds of this mirror. It was restored from a backup.");
    return record;
  }
}
