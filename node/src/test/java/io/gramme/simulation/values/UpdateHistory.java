package io.gramme.simulation.values;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.StateNode;
import io.gramme.core.causality.Version;
import io.gramme.core.datatypes.RandomUpdate;
import io.gramme.core.datatypes.TrueUpdates;
import io.gramme.core.model.DataType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The requests that update one set or map, and the value that follows from them. A part of the
 * value exists if some request has put it there and no remove has seen that request, however many
 * copies of it have run (I8).
 */
final class UpdateHistory {

  private static final List<String> REGISTER = List.of("name_register", "");

  private final DataType type;

  /** An increment has one copy, so its dot names its request. */
  private final TrueUpdates increments = new TrueUpdates();

  private final Map<Dot, ClientRequest> requests = new HashMap<>();
  private final Map<Dot, ClientRequest> raises = new HashMap<>();
  private final Map<Dot, Set<Dot>> pasts = new HashMap<>();

  UpdateHistory(DataType type) {
    this.type = type;
  }

  /**
   * Records an update that a replica has applied.
   *
   * @param past updates that the replica had seen
   * @param read updates that the client had read
   */
  void add(Version version, ClientRequest request, Set<Dot> past, Set<Dot> read) {
    increments.add(version, updateOf(request), past, read, false);
    requests.put(version.dot(), request);
    pasts.put(version.dot(), past);
  }

  /** Records a version that only raises the times of the texts of a request. */
  void addRaise(Version version, ClientRequest request, Set<Dot> past) {
    increments.add(version, RandomUpdate.none(), past, Set.of(), false);
    raises.put(version.dot(), request);
  }

  /** Another request whose text a register shows, although that of this request still exists. */
  Optional<ClientRequest> winningOver(ClientRequest request, Siblings stored, List<Dot> versions) {
    if (!updateOf(request).puts().containsKey(REGISTER)) return Optional.empty();
    List<Dot> known = versions.stream().filter(requests::containsKey).toList();
    List<ClientRequest> all = known.stream().map(requests::get).distinct().toList();
    if (isRemoved(request, REGISTER, all) || isReassigned(request, REGISTER, known))
      return Optional.empty();
    String shown = TrueUpdates.shownBy(type, stored.state()).get(REGISTER);
    return all.stream()
        .filter(it -> shown != null && shown.equals(updateOf(it).puts().get(REGISTER)))
        .findFirst();
  }

  /**
   * The first difference between the value of these siblings and what follows from the requests.
   *
   * @param versions updates that the siblings reflect
   */
  Optional<String> wrongValue(Siblings siblings, List<Dot> versions) {
    List<Dot> known = versions.stream().filter(requests::containsKey).toList();
    Map<List<String>, String> shown = new HashMap<>(TrueUpdates.shownBy(type, siblings.state()));
    String count = shown.remove(TrueUpdates.COUNTER);
    Optional<String> wrongCount = increments.wrongCount(count, Set.copyOf(versions));
    if (wrongCount.isPresent()) return wrongCount;
    if (shown.containsKey(TrueUpdates.COUNTER_FIELD) != (count != null))
      return Optional.of("the field of the counter does not match the count " + count);
    List<ClientRequest> all = known.stream().map(requests::get).distinct().toList();
    for (List<String> path : paths(all, shown)) {
      Optional<String> wrong = wrongPart(path, Optional.ofNullable(shown.get(path)), all, known);
      if (wrong.isPresent()) return wrong;
    }
    return Optional.empty();
  }

  private static Set<List<String>> paths(List<ClientRequest> all, Map<List<String>, String> shown) {
    Set<List<String>> paths = new HashSet<>(shown.keySet());
    for (ClientRequest request : all) paths.addAll(updateOf(request).puts().keySet());
    paths.remove(TrueUpdates.COUNTER_FIELD);
    return paths;
  }

  private Optional<String> wrongPart(
      List<String> path, Optional<String> shown, List<ClientRequest> all, List<Dot> known) {
    List<ClientRequest> remaining = new ArrayList<>();
    for (ClientRequest request : all)
      if (updateOf(request).puts().containsKey(path) && !isRemoved(request, path, all))
        remaining.add(request);
    if (shown.isEmpty())
      return remaining.stream()
          .filter(it -> !isReassigned(it, path, known))
          .findFirst()
          .map(it -> "no " + path + ", although " + it + " put it");
    List<ClientRequest> current =
        remaining.stream().filter(it -> !isReassigned(it, path, known)).toList();
    // A text that an assignment has replaced hides no other once that assignment is removed.
    List<ClientRequest> hiding =
        remaining.stream()
            .filter(
                it -> current.contains(it) || current.stream().anyMatch(next -> next.follows(it)))
            .toList();
    boolean isRight =
        remaining.stream()
            .filter(request -> updateOf(request).puts().get(path).equals(shown.get()))
            .filter(
                request -> remaining.stream().noneMatch(it -> it.seen().contains(request.number())))
            .anyMatch(request -> hiding.stream().noneMatch(other -> other.follows(request)));
    return isRight
        ? Optional.empty()
        : Optional.of(path + " \"" + shown.get() + "\", which a later request removed or replaced");
  }

  /**
   * Row "one of two concurrent writes": an assignment replaces the texts at its replica and in its
   * context, also if a remove sees only another copy.
   */
  private boolean isReassigned(ClientRequest put, List<String> path, List<Dot> known) {
    if (updateOf(put).puts().get(path).isEmpty()) return false;
    return known.stream()
        .filter(
            dot -> requests.get(dot) != put && updateOf(requests.get(dot)).puts().containsKey(path))
        .anyMatch(dot ->
            requests.get(dot).seen().contains(put.number())
                || pasts.get(dot).stream().anyMatch(earlier -> requests.get(earlier) == put));
  }

  private static boolean isRemoved(ClientRequest put, List<String> path, List<ClientRequest> all) {
    for (ClientRequest other : all)
      if (other.seen().contains(put.number()) && updateOf(other).removes(path)) return true;
    return false;
  }

  private static RandomUpdate updateOf(ClientRequest request) {
    return request.update().orElseThrow();
  }

  /** The updates that have created a part of the value. */
  static Set<Dot> visible(Siblings siblings) {
    Set<Dot> visible = new HashSet<>();
    collect(siblings.state().root(), visible);
    return visible;
  }

  private static void collect(StateNode node, Set<Dot> visible) {
    visible.addAll(node.dots().keys());
    node.below().values().forEach(child -> collect(child, visible));
  }
}
