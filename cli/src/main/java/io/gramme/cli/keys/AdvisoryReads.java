package io.gramme.cli.keys;

import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import java.time.Duration;
import java.util.Optional;

/** The reads that only serve a warning. Their failure never changes the result of a command. */
record AdvisoryReads(NodeSession session) {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /**
   * Whether the command names a user, who may lack the permission for such a read. A rejected read
   * enters the audit log, and delays {@code secure access enforce} by an hour.
   */
  static boolean mayBeDenied(ParsedArguments parsed) {
    return parsed.has(ConnectionOptions.USER.name());
  }

  /** Returns the response; empty if the node does not respond in time. */
  Optional<ObjectResponse> send(ObjectRequest request) {
    try {
      return Optional.of(session.client().within(TIMEOUT).exchange(session.node(), request));
    } catch (NodeUnreachableException e) {
      return Optional.empty();
    }
  }
}
