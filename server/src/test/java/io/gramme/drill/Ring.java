package io.gramme.drill;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A ring as its operator knows it: the members, and what they must contain. */
final class Ring {

  final Site site;
  final History history;
  final Model model;
  final KeyModel keys;
  final SortedMap<String, Host> members = new TreeMap<>();
  final Losses losses = new Losses();

  /** The preference list of each key, from the last audit of all members. */
  final Map<Key, List<String>> preferences = new HashMap<>();

  /** The user of its clients, from its creation on. */
  Login login;

  /** The status may warn of a backup that the drill has made fail. */
  boolean hasFailedBackup;

  /** The member that the operator has stopped, until a later step. There is at most one. */
  private Optional<String> stopped = Optional.empty();

  private Model atStop;
  private int lastNumber;

  Ring(Site site, History history, Model model, Path authorities) {
    this.site = site;
    this.history = history;
    this.model = model;
    keys = new KeyModel(authorities);
  }

  Optional<String> stopped() {
    return stopped;
  }

  boolean isWhole() {
    return stopped.isEmpty();
  }

  void onStopped(String id) {
    stopped = Optional.of(id);
    atStop = model.copy();
  }

  void onWhole() {
    stopped = Optional.empty();
  }

  /** A copy of a member's disk, with the content of the ring when that member last took part. */
  Site.Disk diskOf(String id, Path copy) {
    Model content = stopped.equals(Optional.of(id)) ? atStop : model.copy();
    Set<Key> replicas = new HashSet<>();
    preferences.forEach((key, list) -> {
      if (list.subList(0, content.replicas(key.bucket())).contains(id)) replicas.add(key);
    });
    return new Site.Disk(copy, id, history, content, replicas, keys.onDisk(id));
  }

  List<String> running() {
    return members.keySet().stream().filter(id -> !stopped.equals(Optional.of(id))).toList();
  }

  Host host(String id) {
    return members.get(id);
  }

  /** The host of the first member that runs. */
  Host host() {
    return host(running().get(0));
  }

  String address(String id) {
    return host(id).address();
  }

  /** The address of the first member that runs. */
  String address() {
    return host().address();
  }

  List<String> primaries(Key key) {
    return preferences.get(key).subList(0, model.replicas(key.bucket()));
  }

  /** The keys of which a member is a primary. */
  List<Key> keysOf(String id) {
    return model.keys().stream().filter(key -> primaries(key).contains(id)).toList();
  }

  /** The keys of which a member has the only replica. */
  List<Key> onlyOn(String id) {
    return model.keys().stream().filter(key -> primaries(key).equals(List.of(id))).toList();
  }

  /** Whether the stopped member is a primary of a key. */
  boolean lacksPrimary(Key key) {
    return stopped.filter(primaries(key)::contains).isPresent();
  }

  /** Whether the stopped member can take a quorum from requests to a bucket. */
  boolean mayLackQuorum(Bucket bucket) {
    return !isWhole()
        && (Math.min(model.replicas(bucket), atStop.replicas(bucket)) < 3
            || model.has(bucket, "pw", "all"));
  }

  Host spareHost(Random random) {
    return Dice.one(random, site.hosts.stream().filter(it -> !members.containsValue(it)).toList());
  }

  String newId() {
    for (String id : members.keySet())
      lastNumber = Math.max(lastNumber, Integer.parseInt(id.substring(1)));
    return "n" + ++lastNumber;
  }

  @Override
  public String toString() {
    return "ring " + site.name;
  }
}
