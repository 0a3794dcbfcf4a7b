package io.gramme.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * Keeps requests in the ring of the seeds. The address that a member advertises can lead to another
 * ring here: behind a tunnel, or after the end of the member. Thread-safe.
 *
 * <p>A request to such an address names ring and data directory, and any other node rejects it.
 * Another kind of server would ignore the names, so the address first confirms them in a ping. A
 * request to a seed names only the ring, because a proxy can choose any member.
 */
final class RingBoundary implements Transport {

  private static final String HEADER = "X-Gramme-Recipient";
  private static final PreparedRequest PING = PreparedRequest.get("/ping", List.of(), 64 << 10);
  private static final int MAX_PROBES = 3;
  private static final int MAX_DISKS = 16;

  /** What the requests to one address name. */
  private record Target(Optional<Header> header, boolean mustConfirm) {
    static Target of(String recipient, boolean mustConfirm) {
      return new Target(
          recipient.isEmpty() ? Optional.empty() : Optional.of(new BasicHeader(HEADER, recipient)),
          mustConfirm);
    }

    PreparedRequest named(PreparedRequest request) {
      return header.isEmpty() ? request : request.with(header.get());
    }
  }

  private final ClientSettings settings;
  private final Transport transport;
  private final Runnable onRejection;
  private final Set<Endpoint> confirmed = ConcurrentHashMap.newKeySet();

  private volatile Map<Endpoint, Target> targets;

  /**
   * @param onRejection runs if the known ring may be outdated, as after a wiped disk
   */
  RingBoundary(ClientSettings settings, Transport transport, Runnable onRejection) {
    this.settings = settings;
    this.transport = transport;
    this.onRejection = onRejection;
    this.targets = targetsOf(Map.of());
  }

  /**
   * Accepts a ring that a node has returned.
   *
   * @return the ring, without routes if the client cannot use the addresses of its members
   */
  RingView accept(RingView ring) {
    Map<Endpoint, String> members = ring.recipients();
    targets = targetsOf(members);
    confirmed.retainAll(members.keySet());
    return isDirect(members) || reachesAny(members.keySet()) ? ring : ring.withoutRoutes();
  }

  /** Whether a failure of {@link #send} shows that the address leads to another node. */
  static boolean isRejection(Exception failure) {
    return failure.getCause() instanceof WrongNodeException;
  }

  /**
   * Whether a node has the disk of a member, so that only the identity of the ring has changed.
   * That happens once after an upgrade or a restore. The node must confirm the disk, because a
   * restored ring lists the disks of its original until its nodes have met.
   */
  boolean hasDiskOf(RingView ring, Endpoint node) {
    Map<Endpoint, String> members = ring.recipients();
    Stream<String> recipients =
        members.containsKey(node) ? Stream.of(members.get(node)) : members.values().stream();
    return recipients
        .map(recipient -> recipient.substring(recipient.indexOf('/') + 1))
        .filter(directory -> !directory.isEmpty())
        .limit(MAX_DISKS)
        .anyMatch(directory -> hasDisk(node, directory));
  }

  private boolean hasDisk(Endpoint node, String directory) {
    PreparedRequest ping = Target.of("/" + directory, true).named(PING);
    try {
      Deadline deadline = Deadline.in(settings.timeouts().attempt());
      return transport.send(node, ping, deadline).header(HEADER).isPresent();
    } catch (IOException | RuntimeException e) {
      return false;
    }
  }

  private Map<Endpoint, Target> targetsOf(Map<Endpoint, String> members) {
    Map<Endpoint, Target> all = new HashMap<>();
    String ring = "";
    for (Map.Entry<Endpoint, String> member : members.entrySet()) {
      String recipient = member.getValue();
      int slash = recipient.indexOf('/');
      if (slash > 0) ring = recipient.substring(0, slash + 1);
      all.put(member.getKey(), Target.of(recipient, true));
    }
    for (Endpoint seed : settings.seeds()) all.put(seed, Target.of(ring, false));
    return all;
  }

  /** Whether the client reaches the ring as its members reach each other. */
  private boolean isDirect(Map<Endpoint, String> members) {
    return !Collections.disjoint(members.keySet(), settings.seeds());
  }

  /** Otherwise each operation would wait for all members before it uses a seed. */
  private boolean reachesAny(Set<Endpoint> members) {
    List<Endpoint> shuffled = new ArrayList<>(members);
    Collections.shuffle(shuffled);
    for (Endpoint member : shuffled.subList(0, Math.min(MAX_PROBES, shuffled.size()))) {
      if (!confirmed.isEmpty()) break;
      try {
        confirm(member, targets.get(member), Deadline.in(settings.timeouts().attempt()));
      } catch (NotSentException | RuntimeException e) {
        // Try the next member.
      }
    }
    return !confirmed.isEmpty();
  }

  @Override
  public Response send(Endpoint node, PreparedRequest prepared, Deadline deadline)
      throws IOException {
    Target target = targets.get(node);
    if (target == null) throw new NotSentException(new WrongNodeException());
    try {
      if (target.mustConfirm() && !confirmed.contains(node)) confirm(node, target, deadline);
      Response response = transport.send(node, target.named(prepared), deadline);
      if (!response.has(Reason.WRONG_RECIPIENT)) return response;
      // The member may have performed a first copy before it ended.
      throw response.isRepeated()
          ? new IOException(new WrongNodeException())
          : new NotSentException(new WrongNodeException());
    } catch (IOException e) {
      confirmed.remove(node);
      if (isRejection(e)) onRejection.run();
      throw e;
    }
  }

  private void confirm(Endpoint node, Target target, Deadline deadline) throws NotSentException {
    try {
      if (transport.send(node, target.named(PING), deadline).header(HEADER).isEmpty())
        throw new WrongNodeException();
      confirmed.add(node);
    } catch (IOException e) {
      throw e instanceof NotSentException notSent ? notSent : new NotSentException(e);
    } catch (TooLargeException | MalformedAnswerException e) {
      throw new NotSentException(new WrongNodeException());
    }
  }

  /** An address leads to another server than the expected member. */
  private static final class WrongNodeException extends IOException {
    private static final long serialVersionUID = 1;

    WrongNodeException() {
      super("the node at this address is not the expected member of the client's ring");
    }
  }
}
