package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.importing.Mode.Loaded;
import io.gramme.cli.copy.importing.Outcome.Kind;
import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.backup.RecordPage;
import java.util.ArrayList;
import java.util.List;

/** Reads some keys of a bucket in the ring, and sends those that differ from the source. */
record BucketCopy(
    Target target,
    KeyChange.Situation situation,
    ImportWriter writer,
    RingRecords records,
    RecordSender sender)
    implements Mode.BucketWork {

  /** A key that changes. */
  private record Write(Item.Entry entry, KeyChange change) {

    RecordBatch.Item item() {
      return new RecordBatch.Item(entry.key(), change.versions());
    }
  }

  /** A run that writes also equal keys seldom needs a confirmation of what it has read. */
  @Override
  public List<Outcome> onKeys(List<Loaded> keys) {
    return copy(keys, situation.existing() != ExistingKeys.REWRITE);
  }

  private List<Outcome> copy(List<Loaded> keys, boolean confirms) {
    List<Key> names = keys.stream().map(it -> it.entry().key()).toList();
    RecordPage page =
        confirms
            ? records.readConfirmed(target.bucket(), names)
            : records.read(target.bucket(), names);
    KeyVersions run = new KeyVersions(writer, page.nowMillis());
    List<Outcome> outcomes = new ArrayList<>();
    List<Write> writes = new ArrayList<>();
    for (int i = 0; i < page.records().size(); i++) {
      Item.Entry entry = keys.get(i).entry();
      try {
        KeyChange change = change(keys.get(i), page.records().get(i), run);
        if (!change.versions().isEmpty()) writes.add(new Write(entry, change));
        else if (confirms) outcomes.add(Outcome.of(entry, change.kind(), ""));
        else return copy(keys, true);
      } catch (RejectedKeyException e) {
        outcomes.add(Outcome.of(entry, Kind.REJECTED, e.getMessage()));
      }
    }
    if (!writes.isEmpty()) send(writes, outcomes);
    return outcomes;
  }

  private KeyChange change(Loaded loaded, Siblings here, KeyVersions run) {
    Key key = loaded.entry().key();
    target.check(key, loaded.content());
    KeyChange change = KeyChange.of(loaded.content(), here, situation, run);
    target.checkState(change.versions().dataBytes());
    if (!change.versions().isEmpty()) target.checkSize(key, here.merge(change.versions()));
    return change;
  }

  /** A key that is too large for the node does not stop the others. */
  private void send(List<Write> writes, List<Outcome> outcomes) {
    if (sender.send(new RecordBatch(writes.stream().map(Write::item).toList())))
      writes.forEach(it -> outcomes.add(Outcome.of(it.entry(), it.change().kind(), "")));
    else if (writes.size() > 1) writes.forEach(it -> send(List.of(it), outcomes));
    else
      outcomes.add(
          Outcome.of(
              writes.get(0).entry(),
              Kind.REJECTED,
              "its siblings are too large for the node (gramme.http.max-value-bytes)"));
  }
}
