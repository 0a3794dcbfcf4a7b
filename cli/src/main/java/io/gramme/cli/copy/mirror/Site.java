package io.gramme.cli.copy.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.copy.records.RingRetries;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.RingBoundary;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One of the two rings, and the member to which the mirror sends its requests. Not thread-safe, but
 * its sessions are.
 */
final class Site {

  /** Longer than the wait of a node for a page of a feed. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final List<String> given;
  private final Console console;
  private volatile RingBoundary ring;
  private Visit visit;

  /**
   * @param given the addresses that the operator has named
   */
  Site(NodeClient client, List<String> given, Console console) {

    this.given = given;
    this.console = console;
    this.ring = RingBoundary.of(client.within(TIMEOUT), given);
    this.visit = new Visit(given.get(0));
  }

  /**
   * Finds a member that responds.
   *
   * @throws StoppedException if none does
   */
  void connect() {
    for (int left = given.size() - 1; ; left--) {
      try {
        findMembers();
        return;
      } catch (StoppedException e) {
        if (left == 0) throw e;
        moveOn();
      }
    }
  }

  /** Reads the addresses of the other members. */
  void findMembers() {
    JsonNode members = read("/admin/ring", "read its ring").path("nodes");
    if (!members.isEmpty()) ring = ring.around(members);
  }

  /**
   * Why a change can exist that no feed names yet: a member is down, or only hints store a write.
   */
  Optional<String> unsettled() {
    for (JsonNode member : read("/admin/overview", "show its members").path("members")) {
      String name = member.path("id").asText();
      if (!member.path("answered").asBoolean())
        return Optional.of("The member " + name + " of the source does not respond.");
      if (member.path("hints_waiting").asLong() > 0)
        return Optional.of("Hints wait for the member " + name + " of the source.");
    }
    return Optional.empty();
  }

  private JsonNode read(String path, String what) {
    NodeResponse response;
    try {
      response = session().get(path);
    } catch (NodeUnreachableException e) {
      throw new StoppedException(Exit.UNREACHABLE, e.getMessage());
    }
    if (response.isDone()) return response.tree();
    throw StoppedException.of("The node at " + visit.node + " cannot " + what, response);
  }

  boolean sharesMemberWith(Site other) {
    return ring.sharesMemberWith(other.ring);
  }

  /** The addresses that the operator has named. */
  String name() {
    return String.join(",", given);
  }

  NodeSession session() {
    return new NodeSession(visit, visit.node, console);
  }

  /** Reads without retries. */
  RingRecords records() {
    return new RingRecords(session(), RingRetries.NONE);
  }

  /** Whether a request to the present member has had no response. */
  boolean isSilent() {
    return visit.silence.isPresent();
  }

  void moveOn() {
    visit = new Visit(ring.after(visit.node));
  }

  /** The requests to one member. After one without a response, the others fail at once. */
  private final class Visit implements NodeClient {

    private final String node;
    private volatile Optional<NodeUnreachableException> silence = Optional.empty();

    Visit(String node) {
      this.node = node;
    }

    @Override
    public NodeClient with(ConnectionOptions options) {
      return ring.with(options);
    }

    @Override
    public ObjectResponse exchange(String address, ObjectRequest request)
        throws NodeUnreachableException {
      if (silence.isPresent()) throw silence.get();
      try {
        return ring.exchange(address, request);
      } catch (NodeUnreachableException e) {
        silence = Optional.of(e);
        throw e;
      }
    }
  }
}
