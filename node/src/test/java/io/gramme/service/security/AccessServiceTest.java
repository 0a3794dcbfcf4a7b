package io.gramme.service.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.AccessChange;
import io.gramme.cluster.access.AccessKeeper;
import io.gramme.cluster.access.ChangeId;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Password;
import io.gramme.cluster.access.Permission;
import io.gramme.cluster.access.Secret;
import io.gramme.cluster.access.SecurityLevels;
import io.gramme.cluster.access.User;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.core.model.Network;
import io.gramme.core.model.NodeId;
import io.gramme.documents.ChangedUser;
import io.gramme.documents.UserList;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class AccessServiceTest {

  private static final InetAddress LOCAL = InetAddress.getLoopbackAddress();
  private static final Network ELSEWHERE = Network.parse("10.1.0.0/16").orElseThrow();
  private static final Access.Identification REJECTED = new Access.Rejected();

  @AutoClose("shutdownTestKit")
  private static ActorTestKit kit;

  private final NodeView view = TestViews.create();
  private final TestProbe<AccessKeeper.Change> keeper = kit.createTestProbe();
  private final Access service =
      new AccessService(
          view, keeper.getRef(), kit.scheduler(), Runnable::run, Secret.of("of the operator"));

  @BeforeAll
  static void startKit() {
    kit = ActorTestKit.create("access-service");
  }

  private static <T> T now(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static User shop(List<Network> from) {
    Map<GrantScope, Set<Permission>> grants =
        Map.of(
            GrantScope.parse("siblings/carts*").orElseThrow(),
            Set.of(Permission.PUT, Permission.GET));
    return new User("shop", 1, from, List.of(Secret.of("secret")), Password.NONE, grants);
  }

  private void publish(User user) {
    view.publishAccess(new AccessCatalog(SecurityLevels.NONE, Map.of(user.name(), user)));
  }

  @Test
  void identifiesUserByItsSecretAndNetwork() {
    publish(shop(List.of()));
    assertThat(now(service.identify("shop", "secret", LOCAL)))
        .isEqualTo(new Access.Accepted(shop(List.of())));
    assertThat(now(service.identify("shop", "wrong", LOCAL))).isEqualTo(REJECTED);
    assertThat(now(service.identify("ops", "secret", LOCAL))).isEqualTo(REJECTED);
    assertThat(service.certified("shop", LOCAL)).isInstanceOf(Access.Accepted.class);
    publish(shop(List.of(ELSEWHERE)));
    assertThat(now(service.identify("shop", "secret", LOCAL))).isEqualTo(REJECTED);
    assertThat(service.certified("shop", LOCAL)).isEqualTo(REJECTED);
  }

  /** A rejection would tell a client that its credentials are wrong for ever. */
  @Test
  void identifiesOnlyOperatorBeforeUsersAreRead() {
    view.publishLastLevels(AccessCatalog.EMPTY);
    assertThat(now(service.identify("shop", "secret", LOCAL))).isEqualTo(new Access.Unavailable());
    assertThat(service.certified("shop", LOCAL)).isEqualTo(new Access.Unavailable());
    assertThat(now(service.identify("operator", "of the operator", LOCAL)))
        .isEqualTo(new Access.Accepted(User.OPERATOR));
    assertThat(now(service.identify("operator", "wrong", LOCAL))).isEqualTo(REJECTED);
    for (Permission each : Permission.values())
      assertThat(service.catalog().allows(User.OPERATOR, each, GrantScope.ANY)).isTrue();
  }

  @Test
  void listsUsersWithoutTheirSecrets() {
    publish(shop(List.of(ELSEWHERE)));
    UserList.Grant carts = new UserList.Grant("siblings/carts*", List.of("get", "put"));
    assertThat(service.users().users())
        .containsExactly(
            new UserList.User("shop", List.of("10.1.0.0/16"), 1, false, List.of(carts)));
  }

  @Test
  void showsNewSecretOnceAndStoresItsHash() {
    CompletionStage<AdminResult> result =
        service.addUser("shop", List.of(), Access.NewLogin.NONE, ChangeId.NONE);
    AccessKeeper.Change change = keeper.expectMessageClass(AccessKeeper.Change.class);
    User added = ((AccessChange.AddUser) change.change()).user();
    change.replyTo().tell(new CatalogKeeper.Done());
    String secret = changed(result).secret().orElseThrow();
    assertThat(secret).hasSize(43);
    assertThat(added.accepts(secret)).isTrue();
    assertThat(added.toString()).doesNotContain(secret);
  }

  /** The user exists, and its secret could not be read later. */
  @Test
  void showsNewSecretWithWarningWhenNodeDoesNotConfirm() {
    CompletionStage<AdminResult> result =
        service.addSecret("shop", Optional.empty(), ChangeId.NONE);
    AccessKeeper.Change change = keeper.expectMessageClass(AccessKeeper.Change.class);
    change.replyTo().tell(new CatalogKeeper.Unconfirmed(Set.of(new NodeId("bob"))));
    ChangedUser shown = changed(result);
    assertThat(shown.secret().orElseThrow()).hasSize(43);
    assertThat(shown.warning().orElseThrow()).startsWith("node bob did not respond");
  }

  @Test
  void doesNotRepeatSecretOfClient() {
    String secret = Secret.create(new SecureRandom());
    CompletionStage<AdminResult> result =
        service.addSecret("shop", Optional.of(secret), ChangeId.NONE);
    AccessKeeper.Change change = keeper.expectMessageClass(AccessKeeper.Change.class);
    assertThat(change.change()).isEqualTo(new AccessChange.AddSecret("shop", Secret.of(secret)));
    change.replyTo().tell(new CatalogKeeper.Done());
    assertThat(changed(result))
        .isEqualTo(new ChangedUser("shop", Optional.empty(), Optional.empty()));
  }

  @Test
  void storesHashOfChosenPassword() {
    CompletionStage<AdminResult> result =
        service.addUser(
            "ops",
            List.of(),
            new Access.NewLogin(Optional.empty(), Optional.of("chosen:text")),
            ChangeId.NONE);
    AccessKeeper.Change change = keeper.expectMessageClass(AccessKeeper.Change.class);
    User added = ((AccessChange.AddUser) change.change()).user();
    change.replyTo().tell(new CatalogKeeper.Done());
    assertThat(changed(result))
        .isEqualTo(new ChangedUser("ops", Optional.empty(), Optional.empty()));
    assertThat(added.password().accepts("chosen:text")).isTrue();
  }

  @Test
  void reportsGrantOnlyIfItHasSurvivedConcurrentChanges() {
    publish(shop(List.of()));

    assertThat(granted(Permission.GET)).isInstanceOf(AdminResult.Done.class);
    assertThat(granted(Permission.DELETE).toString())
        .contains("another command has changed the grants of shop meanwhile");
  }

  private AdminResult granted(Permission permission) {
    GrantScope carts = GrantScope.parse("siblings/carts*").orElseThrow();
    var result = service.grant("shop", Set.of(permission), carts, ChangeId.NONE);
    keeper.expectMessageClass(AccessKeeper.Change.class).replyTo().tell(new CatalogKeeper.Done());
    return now(result);
  }

  @Test
  void rejectsReservedAndInvalidNames() {
    for (String name : List.of("all", "any", "on", "to", "from", "operator", "", "a:b", "a b"))
      assertThat(now(service.addUser(name, List.of(), Access.NewLogin.NONE, ChangeId.NONE)))
          .as(name)
          .isInstanceOf(AdminResult.Refused.class);
  }

  @Test
  void namesNodesThatDidNotConfirm() {
    CompletionStage<AdminResult> result = service.removeUser("shop", ChangeId.NONE);
    AccessKeeper.Change change = keeper.expectMessageClass(AccessKeeper.Change.class);
    Set<NodeId> silent = Set.of(new NodeId("cat"), new NodeId("bob"));
    change.replyTo().tell(new CatalogKeeper.Unconfirmed(silent));
    assertThat(now(result)).isEqualTo(new AdminResult.NoAnswer("node bob, cat"));
  }

  private static ChangedUser changed(CompletionStage<AdminResult> result) {
    return (ChangedUser) ((AdminResult.Done) now(result)).document();
  }
}
