package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.importing.Mode.Loaded;
import io.gramme.cli.copy.importing.Outcome.Kind;
import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.causality.Siblings;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.backup.RecordPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads some keys of a bucket in a consistent type, and writes those that differ from the source,
 * each on the condition that it is still as it was read. After a failed condition or an unknown
 * outcome, it reads and decides again, so it never sends a write twice.
 *
 * @param claimedMillis see {@link ConditionalChange#of}
 */
record ConsistentCopy(
    Target target,
    long claimedMillis,
    ExistingKeys existing,
    ImportWriter writer,
    RingRecords records,
    RecordSender sender)
    implements Mode.BucketWork {

  /** A condition fails again only if a late write of this import takes effect between them. */
  private static final int MAX_CONFLICTS = 3;

  @Override
  public List<Outcome> onKeys(List<Loaded> keys) {
    List<Outcome> outcomes = new ArrayList<>();
    new Attempts(
            keys.stream()
                .limit(RecordBatch.SLICE_ITEMS)
                .map(key -> new OpenKey(key, Optional.empty(), 0))
                .toList(),
            outcomes)
        .run();
    return outcomes;
  }

  /**
   * A key without an outcome.
   *
   * @param sent the latest change, which may have taken effect
   * @param readMillis the ring's clock at the read before that change
   */
  private record OpenKey(Loaded loaded, Optional<ConditionalChange> sent, long readMillis) {

    Outcome outcome(Kind kind, String reason) {
      return Outcome.of(loaded.entry(), kind, reason);
    }

    /** Whether a change would undo a write or delete that has followed the previous read. */
    boolean undoesLaterWrite(ConditionalChange next, Siblings here) {
      if (sent.isEmpty() || next.versions().isEmpty()) return false;
      return next.revision() != sent.get().revision()
          || next.revision() == 0
              && Ballots.current(here).filter(it -> it.time().millis() > readMillis).isPresent();
    }

    RecordBatch.Item item() {
      return new RecordBatch.Item(loaded.entry().key(), sent.orElseThrow().versions());
    }
  }

  /** The attempts for some keys. Each gives an outcome to those that need no further write. */
  private final class Attempts {

    private final List<Outcome> outcomes;
    private List<OpenKey> open;

    Attempts(List<OpenKey> keys, List<Outcome> outcomes) {
      this.open = keys;
      this.outcomes = outcomes;
    }

    void run() {
      RecordSender.Sent sent = sender.sendIf(this::nextBatch);
      for (int i = 1; i < MAX_CONFLICTS && sent == RecordSender.Sent.CONFLICT; i++)
        sent = sender.sendIf(this::nextBatch);
      if (sent == RecordSender.Sent.WRITTEN)
        open.forEach(key -> outcomes.add(key.outcome(key.sent().orElseThrow().kind(), "")));
      else if (sent == RecordSender.Sent.CONFLICT)
        reject("it changes in this ring again and again");
      else if (open.size() > 1) open.forEach(key -> new Attempts(List.of(key), outcomes).run());
      else reject("it is too large for the node (gramme.http.max-value-bytes)");
    }

    private void reject(String reason) {
      open.forEach(key -> outcomes.add(key.outcome(Kind.REJECTED, reason)));
    }

    private RecordBatch nextBatch() {
      List<OpenKey> writes = new ArrayList<>();
      for (int done = 0; done < open.size(); ) {
        List<OpenKey> rest = open.subList(done, open.size());
        RecordPage page =
            records.read(
                target.bucket(), rest.stream().map(key -> key.loaded().entry().key()).toList());
        for (int i = 0; i < page.records().size(); i++)
          decide(rest.get(i), page, i).ifPresent(writes::add);
        done += page.records().size();
      }
      open = writes;
      return new RecordBatch(
          writes.stream().map(OpenKey::item).toList(),
          writes.stream().map(key -> key.sent().orElseThrow().revision()).toList());
    }

    /** Returns the key with its next write, or adds its outcome. */
    private Optional<OpenKey> decide(OpenKey key, RecordPage page, int position) {
      Loaded loaded = key.loaded();
      try {
        target.check(loaded.entry().key(), loaded.content());
        KeyVersions run = new KeyVersions(writer, page.nowMillis());
        ConditionalChange change =
            ConditionalChange.of(
                loaded.content(), page.records().get(position), claimedMillis, existing, run);
        if ((existing == ExistingKeys.KEEP || existing == ExistingKeys.OVERWRITE)
            && key.undoesLaterWrite(change, page.records().get(position)))
          throw new RejectedKeyException("a client has changed the key while the import wrote it");
        if (!change.versions().isEmpty())
          return Optional.of(new OpenKey(loaded, Optional.of(change), page.nowMillis()));
        // A key that now agrees with the source shows that the write before has taken effect.
        boolean agrees = change.kind() != Kind.KEPT && change.kind() != Kind.PRESENT;
        Kind kind = agrees ? key.sent().orElse(change).kind() : change.kind();
        outcomes.add(key.outcome(kind, ""));
      } catch (RejectedKeyException e) {
        outcomes.add(key.outcome(Kind.REJECTED, e.getMessage()));
      }
      return Optional.empty();
    }
  }
}
