package io.gramme.storage.journal;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.LevelSalvage;
import io.gramme.storage.engine.MemoryEngine;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * Reads and replaces the snapshots and events of a journal without an actor system. It needs no
 * native library. It skips damaged entries, so check the files first.
 *
 * @param root a folder with the journal and its snapshots, which no node uses
 */
public record JournalEvents(Path root) {

  /**
   * A serialized event. A snapshot has the format of an event with the whole state.
   *
   * @param manifest the manifest that the serializer has given it
   */
  public record Event(String manifest, Blob bytes) {}

  /**
   * Applies the snapshots of a persistent actor to a state, and then its events. They can overlap.
   *
   * @throws MalformedBytesException if a snapshot or an event has another format
   */
  public <S> S fold(String actor, S empty, BiFunction<S, Event, S> handler) throws IOException {
    S state = empty;
    DurableFolder snapshots = new DurableFolder(root.resolve(JournalCopy.SNAPSHOTS));
    if (snapshots.exists())
      for (Path file : snapshots.files(snapshotsOf(actor)))
        state = handler.apply(state, snapshot(ByteReader.of(Files.readAllBytes(file))));
    Path journal = root.resolve(JournalCopy.JOURNAL);
    if (!Files.isDirectory(journal)) return state;
    try (Engine entries = new MemoryEngine()) {
      LevelSalvage.copy(journal, entries);
      for (EventFields each : JournalIndex.events(entries))
        if (each.actor().filter(actor::equals).isPresent())
          state = handler.apply(state, event(each));
    }
    return state;
  }

  /**
   * Replaces all snapshots and events of an actor by one event. No file keeps the earlier ones, so
   * the salvage of a damaged journal cannot bring them back. It is not atomic, and does not sync
   * the folders.
   */
  public void replace(String actor, Event event) throws IOException {
    Path journal = root.resolve(JournalCopy.JOURNAL);
    List<EntryChange> all = new ArrayList<>();
    try (Engine entries = new MemoryEngine()) {
      if (Files.isDirectory(journal)) LevelSalvage.copy(journal, entries);
      JournalIndex.replaceEvents(entries, actor, number -> EventFields.of(actor, number, event));
      entries.scan(
          new byte[0], new byte[] {-1}, (key, value) -> all.add(new EntryChange.Put(key, value)));
    }
    new DurableFolder(journal).delete();
    OwnerOnly.createDirectory(journal);
    try (Engine engine = EngineKind.LEVELDB_JAVA.open(journal, ControlJournal.SETTINGS)) {
      for (EntryChange each : all) engine.write(List.of(each), false);
    }
    new DurableFolder(journal).syncAll();
    DurableFolder snapshots = new DurableFolder(root.resolve(JournalCopy.SNAPSHOTS));
    if (snapshots.exists())
      for (Path file : snapshots.files(snapshotsOf(actor) + ".*")) Files.delete(file);
  }

  private static String snapshotsOf(String actor) {
    return "snapshot-" + Pattern.quote(actor) + "-\\d+-\\d+";
  }

  private static Event event(EventFields fields) {
    return new Event(
        fields.manifest().orElse(""),
        fields.payload().orElseThrow(() -> new MalformedBytesException("an empty event")));
  }

  /** The header has the id of the serializer, and the manifest (SnapshotSerializer.scala). */
  private static Event snapshot(ByteReader in) {
    int manifestBytes = Integer.reverseBytes(in.readInt()) - Integer.BYTES;
    in.readInt();
    Blob rest = in.readRest();
    if (manifestBytes < 0 || manifestBytes > rest.size())
      throw new MalformedBytesException("a snapshot with an invalid header");
    return new Event(
        new String(rest.bytes(), 0, manifestBytes, StandardCharsets.UTF_8),
        Blob.wrap(Arrays.copyOfRange(rest.bytes(), manifestBytes, rest.size())));
  }
}
