package io.gramme.http.access;

import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ChangeId;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Password;
import io.gramme.cluster.access.Permission;
import io.gramme.cluster.access.Secret;
import io.gramme.cluster.access.SecurityLevels;
import io.gramme.cluster.access.User;
import io.gramme.core.model.Network;
import io.gramme.documents.UserList;
import io.gramme.http.Echo;
import io.gramme.service.AdminResult;
import io.gramme.service.security.Access;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Users and levels in memory. The secret of each user is its name, reversed. */
public final class FixedAccess implements Access {

  private volatile AccessCatalog catalog = AccessCatalog.EMPTY;
  private volatile NodeLevel nodes = NodeLevel.OFF;

  private volatile Status status = Status.KNOWN;

  /** Levels that another node has set, and that merge with each change. */
  public volatile SecurityLevels concurrent = AccessCatalog.EMPTY.levels();

  /** Sets the levels. */
  public void levels(NodeLevel ofNodes, ClientLevel clients, AccessLevel access) {
    nodes = ofNodes;
    catalog =
        new AccessCatalog(new SecurityLevels(clients, access), new HashMap<>(catalog.users()));
  }

  /** Sets what the node has of the levels and users. */
  public void status(Status now) {
    status = now;
  }

  @Override
  public Status status() {
    return status;
  }

  /** Whether the node counts as one on a network. */
  public volatile boolean isExposed;

  @Override
  public boolean isOpen() {
    return isExposed && !catalog.levels().isEnforced();
  }

  /** The level of the nodes. */
  public NodeLevel nodes() {
    return nodes;
  }

  /** Adds a user with permissions on one scope. */
  public void add(String name, GrantScope on, Set<Permission> permissions, Network... from) {
    Map<String, User> users = new HashMap<>(catalog.users());
    users.put(
        name,
        new User(
            name,
            users.size() + 1,
            List.of(from),
            List.of(Secret.of(secretOf(name))),
            Password.NONE,
            Map.of(on, permissions)));
    catalog = new AccessCatalog(catalog.levels(), users);
  }

  /** Removes a user. */
  public void remove(String name) {
    Map<String, User> users = new HashMap<>(catalog.users());
    users.remove(name);
    catalog = new AccessCatalog(catalog.levels(), users);
  }

  static String secretOf(String name) {
    return new StringBuilder(name).reverse().toString();
  }

  @Override
  public AccessCatalog catalog() {
    return catalog;
  }

  @Override
  public boolean isBehind() {
    return false;
  }

  @Override
  public CompletionStage<Identification> identify(String name, String secret, InetAddress address) {
    if (name.equals(User.OPERATOR.name()) && secret.equals(secretOf(name)))
      return CompletableFuture.completedStage(new Accepted(User.OPERATOR));
    return CompletableFuture.completedStage(
        catalog
            .user(name)
            .filter(user -> user.accepts(secret) && user.isFrom(address))
            .<Identification>map(Accepted::new)
            .orElseGet(Rejected::new));
  }

  @Override
  public Identification certified(String name, InetAddress address) {
    return catalog
        .user(name)
        .filter(user -> user.isFrom(address))
        .<Identification>map(Accepted::new)
        .orElseGet(Rejected::new);
  }

  @Override
  public UserList users() {
    return new UserList(
        catalog.users().keySet().stream()
            .map(name -> new UserList.User(name, List.of(), 1, false, List.of()))
            .toList(),
        Optional.empty());
  }

  private static CompletionStage<AdminResult> done(Object... request) {
    return CompletableFuture.completedStage(
        new AdminResult.Done(new Echo(List.of(request).toString())));
  }

  @Override
  public CompletionStage<AdminResult> addUser(
      String name, List<Network> from, NewLogin login, ChangeId id) {
    return done("add", name, from, login.secret().isPresent(), login.password().isPresent());
  }

  @Override
  public CompletionStage<AdminResult> removeUser(String name, ChangeId id) {
    return done("remove", name);
  }

  @Override
  public CompletionStage<AdminResult> addSecret(String name, Optional<String> secret, ChangeId id) {
    return done("add secret", name, secret.isPresent());
  }

  @Override
  public CompletionStage<AdminResult> removeSecret(String name, ChangeId id) {
    return done("remove secret", name);
  }

  @Override
  public CompletionStage<AdminResult> grant(
      String user, Set<Permission> permissions, GrantScope on, ChangeId id) {
    return done("grant", user, permissions, on);
  }

  @Override
  public CompletionStage<AdminResult> revoke(
      String user, Set<Permission> permissions, GrantScope on, ChangeId id) {
    return done("revoke", user, permissions, on);
  }

  @Override
  public CompletionStage<AdminResult> setLevels(SecurityLevels levels) {
    catalog = new AccessCatalog(levels.stricter(concurrent), new HashMap<>(catalog.users()));
    return done("levels");
  }
}
