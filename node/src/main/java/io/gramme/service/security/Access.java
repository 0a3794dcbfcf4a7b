package io.gramme.service.security;

import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.ChangeId;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.cluster.access.SecurityLevels;
import io.gramme.cluster.access.User;
import io.gramme.core.model.Network;
import io.gramme.documents.UserList;
import io.gramme.service.AdminResult;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The users, grants and security levels of the ring. Thread-safe. Stages never complete
 * exceptionally.
 *
 * <p>A successful change applies at every reachable node when its stage completes. If a reachable
 * node does not confirm it, the result is {@link AdminResult.NoAnswer} with the name of the node,
 * and the change still spreads. A repeated command sends it again. With the same {@link ChangeId},
 * it has no other effect. Only a result with a new secret is still {@link AdminResult.Done}, with a
 * {@code warning}. Nodes of a version without users do not accept changes: a ring with such a
 * member rejects them.
 */
public interface Access {

  /** What a node has of the levels and users of its ring. */
  enum Status {
    /** The node has no ring. It may be a member that has lost its disk. */
    NO_RING,
    /** The node has a ring, or has not read its journal yet. The levels may be the strictest. */
    UNKNOWN,
    KNOWN
  }

  /** The result of a check of credentials. */
  sealed interface Identification {}

  /** The credentials belong to this user, who may send requests from the address. */
  record Accepted(User user) implements Identification {}

  /** No user has these credentials and may use them from the address. Return 401. */
  record Rejected() implements Identification {}

  /**
   * The node cannot check the credentials now: it computes hashes of other passwords, the address
   * has sent a wrong one, or the node has not read its users yet. Return 503.
   */
  record Unavailable() implements Identification {}

  /**
   * How a new user proves its identity. Without both, the node creates a secret.
   *
   * @param secret a random text that the client has created, so that it also has the secret if it
   *     receives no response
   * @param password a text that a person has chosen
   */
  record NewLogin(Optional<String> secret, Optional<String> password) {

    /** The node creates a secret. */
    public static final NewLogin NONE = new NewLogin(Optional.empty(), Optional.empty());
  }

  /** What applies at this node now. */
  AccessCatalog catalog();

  /** Whether other machines reach this node, and need no user. */
  boolean isOpen();

  /** Whether this node may lack changes that most members have made without it. */
  boolean isBehind();

  /** Whether {@link #catalog} has the levels and users of a ring. */
  Status status();

  /**
   * Checks a name and its secret or password. The stage is usually complete when this method
   * returns. For a password that was not used in the last minute, it takes some tenths of a second.
   * The name {@code operator} has the secret in the data directory of this node.
   *
   * @param address of the connection
   */
  CompletionStage<Identification> identify(String name, String secret, InetAddress address);

  /** Finds the user, or the operator, whose name is in a valid client certificate. */
  Identification certified(String name, InetAddress address);

  /** All users with their grants. */
  UserList users();

  /**
   * Adds a user. If the node creates its secret, the result has it as {@code secret}. The node does
   * not store it and cannot show it again.
   *
   * @param from the networks from which the user may send requests; empty for all
   */
  CompletionStage<AdminResult> addUser(
      String name, List<Network> from, NewLogin login, ChangeId id);

  /** Removes a user. Another user with the same name will not have its grants. */
  CompletionStage<AdminResult> removeUser(String name, ChangeId id);

  /**
   * Adds a second secret. The first one stays valid.
   *
   * @param secret the secret, if the client has created it. Otherwise the result has a new one
   */
  CompletionStage<AdminResult> addSecret(String name, Optional<String> secret, ChangeId id);

  /** Removes the older one of two secrets. */
  CompletionStage<AdminResult> removeSecret(String name, ChangeId id);

  /** Allows a user to do something on a scope. */
  CompletionStage<AdminResult> grant(
      String user, Set<Permission> permissions, GrantScope on, ChangeId id);

  /** Removes permissions that were granted on exactly this scope. */
  CompletionStage<AdminResult> revoke(
      String user, Set<Permission> permissions, GrantScope on, ChangeId id);

  /** Stores the security levels. The caller has checked whether all nodes can apply them. */
  CompletionStage<AdminResult> setLevels(SecurityLevels levels);
}
