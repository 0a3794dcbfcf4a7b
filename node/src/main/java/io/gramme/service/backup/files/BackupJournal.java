package io.gramme.service.backup.files;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import io.gramme.cluster.access.AccessEntries;
import io.gramme.cluster.access.AccessKeeper;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.cluster.buckets.PlacedEntry;
import io.gramme.cluster.ringstate.AdoptedMigration;
import io.gramme.cluster.ringstate.EncodedRingDelta;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingKeeper;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.storage.journal.JournalEvents;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The ring, the users and the changes of bucket properties in the journal of a backup. */
record BackupJournal(RingState state, AccessEntries access, List<PlacedEntry> changes) {

  private static final String RING_EVENT = "io.gramme.membership.RingPage";
  private static final String FIRST_RING_EVENT = "io.gramme.membership.RingKeeper$Adopted";

  /** Journals of earlier versions contain property names of this length. */
  private static final int MAX_NAME_BYTES = 65_536;

  private static final ObjectMapper CBOR =
      new ObjectMapper(
              CBORFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNameLength(MAX_NAME_BYTES).build())
                  .build())
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /**
   * Merges all events, as the start of a node does.
   *
   * @param root the unpacked backup
   * @throws MalformedBytesException if an event is damaged, or a later version has written it
   */
  static BackupJournal read(Path root) throws IOException {
    JournalEvents journal = new JournalEvents(root);
    return new BackupJournal(
        ringIn(root),
        journal.fold(
            AccessKeeper.PATH,
            AccessEntries.EMPTY,
            (access, event) -> access.with(decoded(event, AccessKeeper.Adopted.class).entries())),
        journal.fold(
            BucketKeeper.PATH,
            new ArrayList<>(),
            (changes, event) -> {
              changes.addAll(decoded(event, BucketKeeper.Adopted.class).entries());
              return changes;
            }));
  }

  /** The ring alone. Throws like {@link #read}. */
  static RingState ringIn(Path root) throws IOException {
    return new JournalEvents(root)
        .fold(
            RingKeeper.PATH,
            RingState.BLANK,
            (state, event) -> state.merge(ringDelta(event).decoded()));
  }

  /** Makes a delta the whole ring state of a restored directory. */
  static void replaceRing(Path root, RingDelta ring) throws IOException {
    Blob bytes = Blob.wrap(CBOR.writeValueAsBytes(EncodedRingDelta.of(ring)));
    new JournalEvents(root).replace(RingKeeper.PATH, new JournalEvents.Event(RING_EVENT, bytes));
  }

  private static EncodedRingDelta ringDelta(JournalEvents.Event event) {
    if (!event.manifest().equals(FIRST_RING_EVENT)) return decoded(event, EncodedRingDelta.class);
    JsonNode current = new AdoptedMigration().transform(1, decoded(event, JsonNode.class));
    return CBOR.convertValue(current, EncodedRingDelta.class);
  }

  private static <T> T decoded(JournalEvents.Event event, Class<T> type) {
    try {
      return CBOR.readValue(event.bytes().bytes(), type);
    } catch (IOException e) {
      throw new MalformedBytesException("an event " + event.manifest() + ": " + e.getMessage());
    }
  }
}
