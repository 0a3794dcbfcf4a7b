package io.gramme.drill;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Two sites with at most one ring each, one folder of backups, and an operator's files. */
final class World implements AutoCloseable {

  final Path folder;
  final Transcript transcript;
  final Commands commands;
  final List<Bucket> buckets;
  final List<Site> sites;
  final BackupFolder backups;
  final Exports exports = new Exports();
  final Imports imports = new Imports();
  final Mirrors mirrors = new Mirrors();

  /** The users that the clients of any ring have had. */
  final List<Login> logins = new ArrayList<>();

  private int lastNumber;
  private int lastHistory;

  World(Path folder, List<Host.Ports> ports, List<Bucket> buckets) {
    this.folder = folder;
    this.buckets = buckets;
    transcript = new Transcript(folder);
    commands = new Commands(transcript, Optional.empty());
    backups = new BackupFolder(folder.resolve("backups"), transcript);
    sites =
        List.of(
            site("a", ports.subList(0, Site.HOSTS)),
            site("b", ports.subList(Site.HOSTS, 2 * Site.HOSTS)));
  }

  private Site site(String name, List<Host.Ports> ports) {
    List<Host> hosts = new ArrayList<>();
    for (Host.Ports each : ports) {
      String host = name + (hosts.size() + 1);
      hosts.add(new Host(host, folder.resolve(host), backups.path, each));
    }
    return new Site(name, hosts, transcript);
  }

  Site site(String name) {
    return sites.get(name.equals("a") ? 0 : 1);
  }

  Site otherThan(Site site) {
    return sites.get(1 - sites.indexOf(site));
  }

  List<Ring> rings() {
    return sites.stream().flatMap(site -> site.ring.stream()).toList();
  }

  /** A text that no other write has. */
  String newText() {
    return "v" + ++lastNumber;
  }

  Path newPath(String prefix) {
    return folder.resolve(prefix + ++lastNumber);
  }

  History newHistory() {
    lastHistory++;
    return new History(lastHistory, lastHistory);
  }

  History historyAfter(History restored) {
    return new History(++lastHistory, restored.family());
  }

  void audit(Ring ring) {
    new Audit(this, ring).run();
  }

  /** Stops the ring of a site, and moves its data directories away. */
  void clear(Site site) {
    site.stop(site.hosts);
    site.ring.ifPresent(ring -> site.keepDisk(ring, ring.members.firstKey(), newPath("disk")));
    site.hosts.forEach(site::wipe);
    site.ring = Optional.empty();
  }

  @Override
  public void close() {
    Waiting.together(sites, site -> site.stop(site.hosts));
  }
}
