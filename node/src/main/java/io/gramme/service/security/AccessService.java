package io.gramme.service.security;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.AccessChange;
import io.gramme.cluster.access.AccessKeeper;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ChangeId;
import io.gramme.cluster.access.CredentialCheck;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Password;
import io.gramme.cluster.access.Permission;
import io.gramme.cluster.access.Secret;
import io.gramme.cluster.access.SecurityLevels;
import io.gramme.cluster.access.User;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Deadline;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Network;
import io.gramme.core.model.NodeId;
import io.gramme.documents.ChangedUser;
import io.gramme.documents.Confirmation;
import io.gramme.documents.UserList;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Checks credentials against the users of this node, and changes users by the access keeper. */
public final class AccessService implements Access {

  /** Longer than the journal and the peers take. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final int KEY_BYTES = 32;

  private final NodeView view;
  private final ActorRef<AccessKeeper.Change> keeper;
  private final Scheduler scheduler;
  private final Executor blocking;
  private final Secret operator;
  private final SecureRandom random = new SecureRandom();
  private final CredentialCheck credentials;

  /**
   * @param blocking for the hashes of passwords
   * @param operator the secret in the data directory
   */
  public AccessService(
      NodeView view,
      ActorRef<AccessKeeper.Change> keeper,
      Scheduler scheduler,
      Executor blocking,
      Secret operator) {
    this.view = view;
    this.keeper = keeper;
    this.scheduler = scheduler;
    this.blocking = blocking;
    this.operator = operator;
    credentials = new CredentialCheck(bytes(KEY_BYTES), blocking, System::nanoTime);
  }

  @Override
  public AccessCatalog catalog() {
    return view.access();
  }

  @Override
  public boolean isOpen() {
    return view.isOpen();
  }

  @Override
  public boolean isBehind() {
    return view.isBehind(AccessKeeper.PATH);
  }

  @Override
  public Status status() {
    if (view.isAccessKnown()) return Status.KNOWN;
    return view.isStateRead() && view.state().isBlank() ? Status.NO_RING : Status.UNKNOWN;
  }

  @Override
  public CompletionStage<Identification> identify(String name, String secret, InetAddress address) {
    if (name.equals(User.OPERATOR.name()))
      return done(operator.accepts(secret) ? new Accepted(User.OPERATOR) : new Rejected());
    if (!view.isAccessKnown()) return done(new Unavailable());
    return credentials
        .check(catalog(), name, secret, address)
        .handle((result, failure) -> {
          if (failure != null || result == CredentialCheck.Result.BUSY) return new Unavailable();
          return result == CredentialCheck.Result.ACCEPTED
              ? certified(name, address)
              : new Rejected();
        });
  }

  @Override
  public Identification certified(String name, InetAddress address) {
    if (name.equals(User.OPERATOR.name())) return new Accepted(User.OPERATOR);
    if (!view.isAccessKnown()) return new Unavailable();
    return catalog()
        .user(name)
        .filter(user -> user.isFrom(address))
        .<Identification>map(Accepted::new)
        .orElseGet(Rejected::new);
  }

  @Override
  public UserList users() {
    return new UserList(
        new TreeMap<>(catalog().users()).values().stream().map(AccessService::listed).toList(),
        isBehind() ? Optional.of(CatalogKeeper.CUT_OFF) : Optional.empty());
  }

  private static UserList.User listed(User user) {
    return new UserList.User(
        user.name(),
        user.from().stream().map(Network::toString).toList(),
        user.secrets().size(),
        user.password().isSet(),
        user.grants().entrySet().stream()
            .map(grant -> listed(grant.getKey(), grant.getValue()))
            .sorted(Comparator.comparing(UserList.Grant::on))
            .toList());
  }

  private static UserList.Grant listed(GrantScope on, Set<Permission> permissions) {
    return new UserList.Grant(
        on.toString(), permissions.stream().sorted().map(Permission::text).toList());
  }

  @Override
  public CompletionStage<AdminResult> addUser(
      String name, List<Network> from, NewLogin login, ChangeId id) {
    if (!User.isName(name))
      return done(
          AdminResult.refused(
              "'" + new Excerpt(name) + "' is not the name of a user: " + User.NAME_RULE));
    if (login.password().isEmpty()) {
      String secret = login.secret().orElseGet(() -> Secret.create(random));
      return add(
          name,
          from,
          List.of(Secret.of(secret)),
          Password.NONE,
          login.secret().isPresent() ? Optional.empty() : Optional.of(secret),
          id);
    }
    String password = login.password().get();
    return CompletableFuture.supplyAsync(() -> Password.of(password, saltOf(name)), blocking)
        .thenCompose(stored -> add(name, from, List.of(), stored, Optional.empty(), id));
  }

  /**
   * All members compute the same salt, so that equal additions merge. The ids of their data
   * directories are random, so no other ring has it.
   */
  private Blob saltOf(String name) {
    Hasher salt = Hashing.sha256().newHasher().putUnencodedChars(name);
    for (NodeAddress member : view.state().addresses().entries().values())
      salt.putUnencodedChars(" " + member.directoryId());
    return Blob.wrap(Arrays.copyOf(salt.hash().asBytes(), Password.SALT_BYTES));
  }

  private CompletionStage<AdminResult> add(
      String name,
      List<Network> from,
      List<Secret> secrets,
      Password password,
      Optional<String> shown,
      ChangeId id) {
    User user = User.of(name, from, secrets, password);
    return change(new AccessChange.AddUser(user), id, named(name, shown));
  }

  @Override
  public CompletionStage<AdminResult> removeUser(String name, ChangeId id) {
    return change(new AccessChange.RemoveUser(name), id, named(name, Optional.empty()));
  }

  @Override
  public CompletionStage<AdminResult> addSecret(String name, Optional<String> chosen, ChangeId id) {
    String secret = chosen.orElseGet(() -> Secret.create(random));
    return change(
        new AccessChange.AddSecret(name, Secret.of(secret)),
        id,
        named(name, chosen.isPresent() ? Optional.empty() : Optional.of(secret)));
  }

  @Override
  public CompletionStage<AdminResult> removeSecret(String name, ChangeId id) {
    return change(new AccessChange.RemoveSecret(name), id, named(name, Optional.empty()));
  }

  @Override
  public CompletionStage<AdminResult> grant(
      String user, Set<Permission> permissions, GrantScope on, ChangeId id) {
    boolean lacksType =
        !on.equals(GrantScope.ANY)
            && view.catalog().filter(all -> all.ofType(on.type()).isEmpty()).isPresent();
    boolean isOff = catalog().levels().access() == AccessLevel.OFF;
    return change(
        new AccessChange.AddGrant(user, permissions, on),
        id,
        new ChangedUser(
            user,
            Optional.empty(),
            lacksType ? Optional.of(on.withoutType()) : Optional.empty(),
            isOff ? Optional.of(ChangedUser.ACCESS_IS_OFF) : Optional.empty()));
  }

  @Override
  public CompletionStage<AdminResult> revoke(
      String user, Set<Permission> permissions, GrantScope on, ChangeId id) {
    return change(
        new AccessChange.RemoveGrant(user, permissions, on), id, named(user, Optional.empty()));
  }

  @Override
  public CompletionStage<AdminResult> setLevels(SecurityLevels levels) {
    return change(
        new AccessChange.SetLevels(levels),
        ChangeId.NONE,
        new Confirmation("the levels are stored"));
  }

  private static ChangedUser named(String name, Optional<String> secret) {
    return new ChangedUser(name, secret, Optional.empty());
  }

  /** With a secret that this node has created, each copy of a request is another change. */
  private CompletionStage<AdminResult> change(AccessChange change, ChangeId sent, Record success) {
    ChangeId id = withSecret(success).isPresent() ? ChangeId.NONE : sent;
    Record shown =
        success instanceof ChangedUser user && isBehind()
            ? user.withWarning(CatalogKeeper.CUT_OFF)
            : success;
    Deadline deadline = Deadline.after(TIMEOUT, System::nanoTime);
    return AskPattern.<AccessKeeper.Change, CatalogKeeper.Outcome>ask(
            keeper,
            replyTo -> new AccessKeeper.Change(change, id, deadline, replyTo),
            TIMEOUT,
            scheduler)
        .handle((outcome, failure) -> result(outcome, shown))
        .thenApply(
            result -> result instanceof AdminResult.Done ? unlessLost(change, result) : result);
  }

  /** A peer sends its concurrent change before it confirms that of this node, so both are here. */
  private AdminResult unlessLost(AccessChange change, AdminResult done) {
    return change.lossIn(catalog()).map(it -> AdminResult.refused(it.reason())).orElse(done);
  }

  /** The result for the operator. There is no outcome after a timeout. */
  private static AdminResult result(CatalogKeeper.Outcome outcome, Record success) {
    if (outcome instanceof CatalogKeeper.Done) return new AdminResult.Done(success);
    if (outcome instanceof AccessKeeper.Refused refused)
      return AdminResult.refused(refused.reason());
    if (outcome instanceof CatalogKeeper.NotStored notStored)
      return new AdminResult.NotStored(notStored.reason());
    if (outcome instanceof CatalogKeeper.Unconfirmed unconfirmed)
      return unconfirmed(
          unconfirmed.peers().stream()
              .map(NodeId::value)
              .sorted()
              .collect(Collectors.joining(", ", "node ", "")),
          success);
    return unconfirmed("the access keeper of this node", success);
  }

  /** A secret that this node has created is only in this result, and the user can exist. */
  private static AdminResult unconfirmed(String silent, Record success) {
    String warning =
        silent + " did not respond in time, and may reject this secret for some seconds";
    return withSecret(success)
        .<AdminResult>map(user -> new AdminResult.Done(user.withWarning(warning)))
        .orElseGet(() -> new AdminResult.NoAnswer(silent));
  }

  private static Optional<ChangedUser> withSecret(Record success) {
    return success instanceof ChangedUser user && user.secret().isPresent()
        ? Optional.of(user)
        : Optional.empty();
  }

  private byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  private static <T> CompletionStage<T> done(T result) {
    return CompletableFuture.completedStage(result);
  }
}
