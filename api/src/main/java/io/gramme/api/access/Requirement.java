package io.gramme.api.access;

import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the sender of a request needs.
 *
 * @param sender the kind of sender
 * @param permissions the permissions of a user, all of them. For {@link Sender#NODE} and {@link
 *     Sender#MEMBER}, they replace the certificate of a node; without any, only nodes may send the
 *     request
 * @param on the scope of the permissions
 */
public record Requirement(Sender sender, List<Permission> permissions, GrantScope on) {

  /** The kinds of senders. */
  public enum Sender {
    /** Every client, without credentials. */
    ANYONE,
    /** A user with the permissions. */
    USER,
    /** A node, also one that is not a member of the ring. */
    NODE,
    /** A node of the ring. */
    MEMBER,
    /** The operator, at every level: a member, or a holder of its secret or of the ring key. */
    OPERATOR
  }

  public static final Requirement NOTHING =
      new Requirement(Sender.ANYONE, List.of(), GrantScope.ANY);

  /** Any user, without a permission. */
  public static final Requirement ANY_USER =
      new Requirement(Sender.USER, List.of(), GrantScope.ANY);

  public Requirement {
    permissions = List.copyOf(permissions);
  }

  /** A user with these permissions. */
  public static Requirement of(GrantScope on, Permission... permissions) {
    return new Requirement(Sender.USER, List.of(permissions), on);
  }

  /** A node with its certificate, or a user with all of the permissions, if there are any. */
  public static Requirement of(Sender nodes, Permission... instead) {
    return new Requirement(nodes, List.of(instead), GrantScope.ANY);
  }

  /**
   * The scope of the names in a request. An invalid name is no bucket, and needs the whole type.
   */
  public static GrantScope scopeOf(String type, Blob bucket) {
    boolean isValid =
        Bucket.isTypeName(type) && bucket.size() > 0 && bucket.size() <= Bucket.MAX_NAME_BYTES;
    return isValid ? GrantScope.of(new Bucket(type, bucket)) : GrantScope.ofType(type);
  }

  /** The requirement of a write or a query, whose response can show the values of other clients. */
  public Requirement withReadIf(boolean returnsValue) {
    if (!returnsValue) return this;
    return of(
        on,
        Stream.concat(permissions.stream(), Stream.of(Permission.GET)).toArray(Permission[]::new));
  }

  /** Whether a user can never send the request. */
  public boolean isOnlyForNodes() {
    return isForNodes() && permissions.isEmpty();
  }

  /** Whether the certificate of a node is sufficient. */
  public boolean isForNodes() {
    return sender == Sender.NODE || sender == Sender.MEMBER;
  }

  /** The names of the permissions, for logs. */
  public String names() {
    if (sender == Sender.OPERATOR) return "operator";
    return isOnlyForNodes()
        ? "certificate of a node"
        : permissions.stream().map(Permission::text).collect(Collectors.joining(","));
  }
}
