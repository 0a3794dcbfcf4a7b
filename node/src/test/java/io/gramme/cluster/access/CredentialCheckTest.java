package io.gramme.cluster.access;

import static io.gramme.cluster.access.CredentialCheck.Result.ACCEPTED;
import static io.gramme.cluster.access.CredentialCheck.Result.BUSY;
import static io.gramme.cluster.access.CredentialCheck.Result.REJECTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Hashes of passwords run only when a test says so. */
class CredentialCheckTest {

  /** Few, because the number changes only the time of a hash. */
  private static final int ROUNDS = 10;

  private static final Password PASSWORD = password("correct", 1);
  private static final AccessCatalog CATALOG =
      catalog(
          user("ops", List.of(), PASSWORD),
          user("shop", List.of(Secret.of("old"), Secret.of("new")), Password.NONE));

  private static final InetAddress CLIENT = address(1);
  private static final long HASH_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final Queue<Runnable> hashes = new ArrayDeque<>();
  private long nanos;
  private long hashNanos;
  private final CredentialCheck check =
      new CredentialCheck(new byte[32], hashes::add, () -> nanos += hashNanos, ROUNDS);

  private static Password password(String text, int salt) {
    return Password.of(text, Blob.wrap(new byte[] {(byte) salt}), ROUNDS);
  }

  private static User user(String name, List<Secret> secrets, Password password) {
    return new User(name, 1, List.of(), secrets, password, Map.of());
  }

  private static AccessCatalog catalog(User one, User other) {
    return new AccessCatalog(SecurityLevels.NONE, Map.of(one.name(), one, other.name(), other));
  }

  private static InetAddress address(int last) {
    return ip(10, 0, 0, last);
  }

  private static InetAddress ip(int... bytes) {
    byte[] all = new byte[bytes.length];
    for (int i = 0; i < all.length; i++) all[i] = (byte) bytes[i];
    try {
      return InetAddress.getByAddress(all);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private CompletableFuture<CredentialCheck.Result> begin(String name, String text) {
    return begin(name, text, CLIENT);
  }

  private CompletableFuture<CredentialCheck.Result> begin(
      String name, String text, InetAddress address) {
    return check.check(CATALOG, name, text, address).toCompletableFuture();
  }

  private CredentialCheck.Result finish(CompletableFuture<CredentialCheck.Result> result) {
    hashes.remove().run();
    return result.join();
  }

  @Test
  void acceptsBothSecretsWithoutHashOfPassword() {
    assertThat(begin("shop", "old").join()).isEqualTo(ACCEPTED);
    assertThat(begin("shop", "new").join()).isEqualTo(ACCEPTED);
    assertThat(hashes).isEmpty();
  }

  @Test
  void remembersResultForOneMinuteAfterLastUse() {
    assertThat(finish(begin("ops", "correct"))).isEqualTo(ACCEPTED);
    assertThat(finish(begin("ops", "wrong"))).isEqualTo(REJECTED);
    for (int i = 0; i < 3; i++) {
      nanos += TimeUnit.SECONDS.toNanos(59);
      assertThat(begin("ops", "correct").join()).isEqualTo(ACCEPTED);
      assertThat(begin("ops", "wrong").join()).isEqualTo(REJECTED);
    }
    assertThat(hashes).isEmpty();
    nanos += TimeUnit.SECONDS.toNanos(61);
    assertThat(finish(begin("ops", "correct"))).isEqualTo(ACCEPTED);
  }

  /** Each new wrong password costs a hash. */
  @Test
  void wrongPasswordsOfOneAddressTakeAtMostTenthOfCore() {
    hashNanos = HASH_NANOS / 2;
    int computed = 0;
    for (int i = 0; nanos < TimeUnit.MINUTES.toNanos(1); i++) {
      var result = begin("ops", "wrong " + i);
      if (hashes.isEmpty()) assertThat(result.join()).isEqualTo(BUSY);
      else if (finish(result) == REJECTED) computed++;
    }
    assertThat(computed * HASH_NANOS).isBetween(1L, TimeUnit.SECONDS.toNanos(6));
  }

  @Test
  void acceptsPasswordFromElsewhereWhileAddressWaits() {
    hashNanos = HASH_NANOS;
    assertThat(finish(begin("ops", "wrong"))).isEqualTo(REJECTED);
    assertThat(begin("ops", "correct").join()).isEqualTo(BUSY);
    assertThat(finish(begin("ops", "correct", address(2)))).isEqualTo(ACCEPTED);
    assertThat(begin("ops", "correct").join()).as("known by now").isEqualTo(ACCEPTED);
  }

  @Test
  void addressesOfOneIpv6NetworkWaitTogether() {
    hashNanos = HASH_NANOS;
    InetAddress first = ip(0xfd, 1, 0, 0, 0, 0, 0, 7, 0, 0, 0, 0, 0, 0, 0, 1);
    InetAddress second = ip(0xfd, 1, 0, 0, 0, 0, 0, 7, 9, 9, 9, 9, 9, 9, 9, 9);
    InetAddress other = ip(0xfd, 1, 0, 0, 0, 0, 0, 8, 0, 0, 0, 0, 0, 0, 0, 1);
    assertThat(finish(begin("ops", "wrong", first))).isEqualTo(REJECTED);
    assertThat(begin("ops", "wrong too", second).join()).isEqualTo(BUSY);
    assertThat(finish(begin("ops", "wrong too", other))).isEqualTo(REJECTED);
  }

  @Test
  void rejectsRememberedPasswordWhenUserHasChanged() {
    assertThat(finish(begin("ops", "correct"))).isEqualTo(ACCEPTED);
    User shop = CATALOG.user("shop").orElseThrow();
    AccessCatalog changed = catalog(shop, user("ops", List.of(), password("other", 2)));
    var result = check.check(changed, "ops", "correct", CLIENT).toCompletableFuture();
    assertThat(finish(result)).isEqualTo(REJECTED);
    AccessCatalog removed = catalog(shop, user("new", List.of(), PASSWORD));
    assertThat(finish(check.check(removed, "ops", "correct", CLIENT).toCompletableFuture()))
        .isEqualTo(REJECTED);
  }

  /** The time of a rejection must not tell which names exist, and which have passwords. */
  @Test
  void computesHashForEachRejection() {
    for (String name : List.of("ops", "shop", "unknown"))
      assertThat(finish(begin(name, "wrong"))).as(name).isEqualTo(REJECTED);
  }

  @Test
  void reportsLimitOfConcurrentComputations() {
    var first = begin("ops", "correct");
    var second = begin("unknown", "wrong");
    assertThat(begin("ops", "other").join()).isEqualTo(BUSY);
    assertThat(begin("shop", "new").join()).as("secrets need no hash").isEqualTo(ACCEPTED);
    assertThat(finish(first)).isEqualTo(ACCEPTED);
    assertThat(finish(second)).isEqualTo(REJECTED);
    assertThat(finish(begin("unknown", "wrong again"))).isEqualTo(REJECTED);
  }

  @Test
  void computesOneHashForConcurrentRequestsOfOneClient() {
    var first = begin("ops", "correct");
    var others = Stream.generate(() -> begin("ops", "correct")).limit(20).toList();
    assertThat(hashes).hasSize(1);
    assertThat(finish(first)).isEqualTo(ACCEPTED);
    assertThat(others).allMatch(each -> each.join() == ACCEPTED);
  }

  @Test
  void rejectsImmediatelyWithoutPasswords() {
    AccessCatalog secrets =
        new AccessCatalog(SecurityLevels.NONE, Map.of("shop", CATALOG.user("shop").orElseThrow()));
    assertThat(check.check(secrets, "shop", "wrong", CLIENT).toCompletableFuture().join())
        .isEqualTo(REJECTED);
    assertThat(hashes).isEmpty();
  }
}
