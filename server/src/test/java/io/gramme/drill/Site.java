package io.gramme.drill;

import io.gramme.process.RestartingNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The hosts of one ring, and the disks that its operator has put aside. */
final class Site {

  static final int HOSTS = 5;

  /**
   * A data directory that no node uses.
   *
   * @param content the model of its ring when the directory was last current
   * @param keys those of which it had a replica then
   * @param ringKeys none after a restore
   */
  record Disk(
      Path folder,
      String id,
      History history,
      Model content,
      Set<Key> keys,
      List<String> ringKeys) {}

  final String name;
  final List<Host> hosts;
  final List<Disk> oldDisks = new ArrayList<>();
  Optional<Ring> ring = Optional.empty();

  /** The one among the old disks that was restored for a later start. */
  Optional<Disk> restored = Optional.empty();

  private final Transcript transcript;
  private final Map<Host, RestartingNode> running = new ConcurrentHashMap<>();

  Site(String name, List<Host> hosts, Transcript transcript) {
    this.name = name;
    this.hosts = hosts;
    this.transcript = transcript;
  }

  /**
   * Starts nodes. Their seeds are the hosts of this site, but a token must do for an empty disk.
   */
  void start(Map<String, Host> nodes, Optional<Path> keyFile) {
    Waiting.together(
        nodes.keySet(),
        id -> {
          Host host = nodes.get(id);
          boolean hasSeeds = keyFile.isPresent() || Files.exists(host.data());
          start(id, host, hasSeeds ? hosts : List.of(), keyFile);
        });
  }

  private void start(String id, Host host, List<Host> seeds, Optional<Path> keyFile) {
    transcript.add("start %s on %s (%s)", id, host.name(), host.address());
    running.put(host, host.start(id, seeds, keyFile));
  }

  void stop(Collection<Host> stopped) {
    Waiting.together(
        stopped.stream().filter(this::isRunning).toList(),
        host -> {
          transcript.add("stop the node on %s", host.name());
          running.remove(host).stop();
        });
  }

  boolean isRunning(Host host) {
    return running.containsKey(host);
  }

  /** Stops the node of a host, and leaves the host with an empty disk. */
  void wipe(Host host) {
    stop(List.of(host));
    if (Files.notExists(host.data())) return;
    transcript.add("remove the data directory of %s", host.name());
    Folders.delete(host.data());
  }

  /** Keeps a copy of a stopped member's disk. */
  void keepDisk(Ring of, String id, Path copy) {
    Folders.copy(of.members.get(id).data(), copy);

    oldDisks.add(of.diskOf(id, copy));
  }
}
