package io.gramme.simulation.expiry;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Field;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The versions of one expiring map, and what follows from their requests. It computes the end of
 * each update itself, and never reads the end of a state.
 */
final class MapHistory {

  private static final long ENDLESS = Long.MAX_VALUE;

  /** A clock that is further ahead is wrong, and excuses no loss. */
  private static final long MAX_LEAD_MILLIS = 20_000;

  /**
   * One copy of an update that a replica has applied.
   *
   * @param held the fields of its version
   */
  private record Update(
      Dot dot, long millis, long endMillis, MapRequest request, Set<Field> held) {}

  /**
   * One copy of a delete that a replica has applied.
   *
   * @param read the context of its request
   * @param ended the updates whose lifetimes it can have ended
   */
  private record Delete(Dot dot, VersionVector read, VersionVector ended) {}

  private final World world;
  private final Key key;
  private final Map<Blob, MapRequest> requests = new HashMap<>();
  private final List<Update> updates = new ArrayList<>();

  private final List<Delete> deletes = new ArrayList<>();

  /** The fields that a remove or a delete may have concerned. */
  private final Set<Field> removed = new HashSet<>();

  /** The latest time of any version, and of any clock that has judged the key. */
  private long horizonMillis;

  /** The latest end of an update whose content some replica has given up. */
  private long emptiedMillis;

  MapHistory(World world, Key key) {
    this.world = world;
    this.key = key;
  }

  void began(MapRequest request) {
    requests.put(request.payload().operation(), request);
  }

  void judgedAt(long millis) {
    boolean isWrong = millis > world.trueMillis() + MAX_LEAD_MILLIS;
    horizonMillis = Math.max(horizonMillis, isWrong ? world.trueMillis() : millis);
  }

  /** A replica has given up the content of versions, at a time by its clock. */
  void emptied(Siblings versions, long millis) {
    VersionVector seen = versions.seen();
    for (Update update : updates)
      if (seen.covers(update.dot()) && update.endMillis() <= millis)
        emptiedMillis = Math.max(emptiedMillis, update.endMillis());
  }

  /**
   * Records and checks a new version.
   *
   * @param seen the context of its request
   * @param stored the siblings after the request
   */
  void created(Version version, DataTypeUpdate payload, VersionVector seen, Siblings stored) {
    long millis = version.time().millis();
    judgedAt(millis);
    Siblings alone = Siblings.of(version);
    MapRequest request = requests.get(payload.operation());
    if (request == null) deleted(version, seen, stored);
    else {
      // The lifetime grows while a jump of the origin's clock is unconfirmed.
      long seconds = Math.max(request.lifetime().seconds(), payload.lifetime().seconds());
      long end = request.lifetime().equals(Lifetime.ENDLESS) ? ENDLESS : millis + 1_000 * seconds;
      updates.add(new Update(version.dot(), millis, end, request, fieldsOf(alone)));
      removed.addAll(request.removed());
      if (end != ENDLESS) world.count(ExpiryEvent.UPDATES_WITH_LIFETIME, 1);
    }
    world.note(key, () -> version.dot() + " at " + millis + " holds " + text(fieldsOf(alone)));
    checkNoneSurvives(alone, millis);
  }

  /** A delete that leaves fields is a state, which expires, and a second version, which stays. */
  private void deleted(Version version, VersionVector seen, Siblings stored) {
    world.count(ExpiryEvent.DELETES_OF_EXPIRING_MAPS, 1);
    Version lasting =
        stored.deletes().versions().stream()
            .filter(it -> it.time().equals(version.time()))
            .findAny()
            .orElse(version);
    if (version.isDelete() || !seen.isEmpty())
      deletes.add(new Delete(lasting.dot(), seen, seen.join(Siblings.of(lasting).seen())));
    for (Update update : updates)
      if (seen.covers(update.dot())) removed.add(update.request().added());
  }

  /**
   * Checks that siblings show what each unexpired update held, and nothing that it or a delete has
   * removed. An update is unexpired while known lifetimes follow its own without a gap, unless a
   * replica that lacked them has emptied it.
   *
   * @param known the versions that the siblings must reflect
   */
  void checkKept(Siblings siblings, VersionVector known) {
    Set<Field> shown = fieldsOf(siblings);
    List<Update> prolonging = prolonging(known);
    for (Update update : updates) {
      if (!known.covers(update.dot())) continue;
      if (update.endMillis() <= horizonMillis) {
        if (!prolonging.contains(update) || coveredUntil(update, prolonging) <= horizonMillis)
          continue;
        world.count(ExpiryEvent.UPDATES_KEPT_BY_OTHERS, 1);
      }
      for (Field field : update.held())
        if (!shown.contains(field) && !removed.contains(field))
          throw violation("loses %s, which the unexpired %s held", field, update.dot());

      for (Field field : update.request().removed())
        if (shown.contains(field))
          throw violation("shows %s, which the unexpired %s has removed", field, update.dot());
    }
    for (Delete delete : deletes)
      if (known.covers(delete.dot())) checkDeleted(delete, shown, siblings.seen());
  }

  /** The known updates that no replica has emptied and no delete has ended, by their times. */
  private List<Update> prolonging(VersionVector known) {
    VersionVector ended =
        deletes.stream()
            .filter(it -> known.covers(it.dot()))
            .map(Delete::ended)
            .reduce(VersionVector.EMPTY, VersionVector::join);
    return updates.stream()
        .filter(it -> known.covers(it.dot()) && !ended.covers(it.dot()))
        .filter(it -> it.endMillis() > emptiedMillis)
        .sorted(Comparator.comparingLong(Update::millis))
        .toList();
  }

  /** A field needs a copy of its update that the client of the delete had not read. */
  private void checkDeleted(Delete delete, Set<Field> shown, VersionVector seen) {
    Set<Field> unread = new HashSet<>();
    for (Update update : updates)
      if (seen.covers(update.dot()) && !delete.read().covers(update.dot()))
        unread.add(update.request().added());
    for (Field field : shown)
      if (!unread.contains(field))
        throw violation("shows %s, which the delete %s has removed", field, delete.dot());
  }

  /** Checks that a replica still supersedes all that its deletes have superseded (I7). */
  void checkDeletes(Siblings siblings, VersionVector known) {
    VersionVector seen = siblings.seen();
    for (Delete delete : deletes)
      if (known.covers(delete.dot()) && !seen.covers(delete.dot()))
        throw new ViolationException(key, "an expiring map forgets the delete " + delete.dot());
  }

  /** Checks that lifetimes cover each moment from the update of a field until this one. */
  void checkNoneSurvives(Siblings siblings, long nowMillis) {
    VersionVector seen = siblings.seen();
    List<Update> known =
        updates.stream()
            .filter(it -> seen.covers(it.dot()))
            .sorted(Comparator.comparingLong(Update::millis))
            .toList();
    for (Field field : fieldsOf(siblings)) {
      List<Update> copies =
          known.stream().filter(it -> it.request().added().equals(field)).toList();
      if (copies.stream().noneMatch(copy -> coveredUntil(copy, known) > nowMillis))
        throw violation("shows %s at %s, after a moment that no lifetime covers", field, nowMillis);
      if (copies.stream().allMatch(copy -> copy.endMillis() <= nowMillis))
        world.count(ExpiryEvent.PROLONGED_FIELDS, 1);
    }
  }

  private static long coveredUntil(Update first, List<Update> byTime) {
    long end = first.endMillis();
    for (Update next : byTime) if (next.millis() < end) end = Math.max(end, next.endMillis());
    return end;
  }

  private ViolationException violation(String format, Field field, Object other) {
    return new ViolationException(
        key, "an expiring map " + format.formatted(field.text().text(), other));
  }

  static Set<Field> fieldsOf(Siblings siblings) {
    return ((DataValue.Fields) DataValue.of(DataType.MAP, siblings.state())).values().keySet();
  }

  static String text(Set<Field> fields) {
    return fields.stream().map(it -> it.text().text()).sorted().toList().toString();
  }
}
