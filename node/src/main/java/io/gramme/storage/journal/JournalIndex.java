package io.gramme.storage.journal;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EntryChange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Repairs the index entries of Pekko's LevelDB journal (LeveldbKey.scala). They contain the number
 * of each persistent actor, and the number of its last event. Events also name their actor, so both
 * can be restored.
 *
 * <p>An actor without an entry gets the number of existing entries plus an offset, which may belong
 * to another actor. The numbers must therefore have no gaps.
 */
final class JournalIndex {

  private static final int ACTOR_NUMBERS = 1;
  private static final int FIRST_ACTOR = 10;
  private static final int KEY_BYTES = 20;

  private final SortedMap<Integer, String> names = new TreeMap<>();
  private final SortedMap<Integer, Long> lastEvents = new TreeMap<>();
  private final SortedMap<Integer, Long> counters = new TreeMap<>();

  /** Events under the number of another actor. They would make both actors fail. */
  private final List<EntryChange> strays = new ArrayList<>();

  private JournalIndex() {}

  /** Writes missing index entries, and deletes events under the number of another actor. */
  static void repair(Engine journal) {
    JournalIndex index = of(journal);
    List<EntryChange> changes = new ArrayList<>(index.strays);
    changes.addAll(index.missing());
    if (!changes.isEmpty()) journal.write(changes, true);
  }

  /** The events of all actors, in the order of each actor. */
  static List<EventFields> events(Engine journal) {
    List<EventFields> events = new ArrayList<>();
    journal.scan(
        key(FIRST_ACTOR, 0, 0),
        key(Integer.MAX_VALUE, 0, 0),
        (key, value) -> {
          ByteReader in = ByteReader.of(key);
          in.readInt();
          // The number 0 is the counter of the actor.
          if (in.readLong() != 0) events.add(new EventFields(Blob.wrap(value)));
          return true;
        });
    return events;
  }

  /** Replaces all events of an actor by one later event. */
  static void replaceEvents(Engine journal, String actor, LongFunction<EventFields> event) {
    JournalIndex index = of(journal);
    int number =
        index.names.entrySet().stream()
            .filter(each -> each.getValue().equals(actor))
            .map(Map.Entry::getKey)
            .findFirst()
            .orElse(Math.max(FIRST_ACTOR, greatest(index.names) + 1));
    long next =
        1
            + Math.max(
                index.counters.getOrDefault(number, 0L), index.lastEvents.getOrDefault(number, 0L));
    List<EntryChange> changes = new ArrayList<>();
    journal.scan(
        key(number, 1, 0),
        key(number, next, 0),
        (key, value) -> changes.add(new EntryChange.Delete(key)));
    changes.add(new EntryChange.Put(key(number, next, 0), event.apply(next).bytes().bytes()));
    journal.write(changes, false);
    repair(journal);
  }

  private static JournalIndex of(Engine journal) {
    JournalIndex index = new JournalIndex();
    journal.scan(
        new byte[0],
        key(Integer.MAX_VALUE, 0, 0),
        (key, value) -> {
          if (key.length == KEY_BYTES) index.take(key, value);
          return true;
        });
    return index;
  }

  private void take(byte[] keyBytes, byte[] value) {
    ByteReader key = ByteReader.of(keyBytes);
    int actor = key.readInt();
    long event = key.readLong();
    int number = key.readInt();
    if (actor == ACTOR_NUMBERS) {
      names.put(number, new String(value, StandardCharsets.UTF_8));
    } else if (event == 0) {
      counters.put(actor, ByteReader.of(value).readLong());
    } else {
      Optional<String> name = actorOf(value);
      name.ifPresent(own -> names.putIfAbsent(actor, own));
      if (name.isPresent() && !name.get().equals(names.get(actor)))
        strays.add(new EntryChange.Delete(keyBytes));
      else lastEvents.merge(actor, event, Math::max);
    }
  }

  private List<EntryChange> missing() {
    List<EntryChange> missing = new ArrayList<>();
    lastEvents.forEach((actor, last) -> {
      if (counters.getOrDefault(actor, 0L) < last)
        missing.add(
            new EntryChange.Put(
                key(actor, 0, 0), ByteWriter.growing(8).writeLong(last).toByteArray()));
    });
    int end = Math.max(greatest(names), Math.max(greatest(lastEvents), greatest(counters)));
    for (int actor = FIRST_ACTOR; actor <= end; actor++) {
      String name = names.getOrDefault(actor, "lost-" + actor);
      missing.add(
          new EntryChange.Put(key(ACTOR_NUMBERS, 0, actor), name.getBytes(StandardCharsets.UTF_8)));
    }
    return missing;
  }

  private static int greatest(SortedMap<Integer, ?> numbered) {
    return numbered.isEmpty() ? 0 : numbered.lastKey();
  }

  /** Pekko's keys end with four zero bytes. */
  private static byte[] key(int actor, long event, int number) {
    return ByteWriter.growing(KEY_BYTES)
        .writeInt(actor)
        .writeLong(event)
        .writeInt(number)
        .writeInt(0)
        .toByteArray();
  }

  private static Optional<String> actorOf(byte[] event) {
    try {
      return new EventFields(Blob.wrap(event)).actor();
    } catch (MalformedBytesException e) {
      return Optional.empty();
    }
  }
}
