package io.gramme.cluster.access;

import io.gramme.core.model.Blob;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Checks secrets and passwords. Thread-safe.
 *
 * <p>The hash of a password takes long, so three limits apply: {@link CheckedPasswords} has the
 * results of credentials that clients repeat, an address waits after a wrong password ({@link
 * LoginPauses}), and the node computes two hashes at once.
 */
public final class CredentialCheck {

  /** The result of a check. */
  public enum Result {
    ACCEPTED,
    REJECTED,
    /** The limit of concurrent computations is reached, or this address has to wait. */
    BUSY
  }

  /** The number of passwords that are hashed at once. */
  static final int MAX_COMPUTATIONS = 2;

  private static final String HMAC = "HmacSHA256";

  /** For names without a password, whose rejection must take as long. */
  private final Password ofNoUser;

  private final SecretKeySpec key;
  private final Executor executor;
  private final LongSupplier nanoTime;
  private final Semaphore computations = new Semaphore(MAX_COMPUTATIONS);

  /** Clients send the same credentials in several requests at once. */
  private final Map<Attempt, CompletableFuture<Result>> computing = new ConcurrentHashMap<>();

  private record Attempt(Blob credentials, Password stored) {}

  private final CheckedPasswords checked;
  private final LoginPauses pauses;

  /**
   * @param key random bytes, which only this process has
   * @param executor for the hashes of passwords, which block a thread
   * @param nanoTime a monotonic clock
   */
  public CredentialCheck(byte[] key, Executor executor, LongSupplier nanoTime) {
    this(key, executor, nanoTime, Password.ROUNDS);
  }

  CredentialCheck(byte[] key, Executor executor, LongSupplier nanoTime, int rounds) {
    this.ofNoUser = new Password(rounds, Blob.wrap(new byte[Password.SALT_BYTES]), Blob.EMPTY);
    this.key = new SecretKeySpec(key, HMAC);
    this.executor = executor;
    this.nanoTime = nanoTime;
    this.checked = new CheckedPasswords(nanoTime);
    this.pauses = new LoginPauses(nanoTime);
  }

  /**
   * Checks the secret or password of a user. While any user has a password, the first rejection
   * takes equally long for each name, so that the time does not tell which names exist.
   *
   * @param address of the client
   */
  public CompletionStage<Result> check(
      AccessCatalog catalog, String name, String text, InetAddress address) {
    Optional<User> user = catalog.user(name);
    if (user.isPresent() && user.get().accepts(text)) return done(Result.ACCEPTED);
    if (!catalog.hasPasswords()) return done(Result.REJECTED);
    Password stored = user.map(User::password).filter(Password::isSet).orElse(ofNoUser);
    Blob credentials = hmac(name, text);
    Optional<Boolean> last = checked.result(credentials, stored);
    if (last.isPresent()) return done(result(last.get()));
    Attempt attempt = new Attempt(credentials, stored);
    CompletableFuture<Result> same = computing.get(attempt);
    if (same != null) return same;
    if (!pauses.mayContinue(address) || !computations.tryAcquire()) return done(Result.BUSY);
    try {
      CompletableFuture<Result> result =
          CompletableFuture.supplyAsync(() -> compute(stored, text, credentials, address), executor)
              .whenComplete((outcome, failure) -> computations.release());
      computing.put(attempt, result);
      // It can be complete already. Then this runs at once.
      return result.whenComplete((outcome, failure) -> computing.remove(attempt, result));
    } catch (RuntimeException e) {
      computations.release();
      throw e;
    }
  }

  private Result compute(Password stored, String text, Blob credentials, InetAddress address) {
    long startNanos = nanoTime.getAsLong();
    boolean isAccepted = stored.accepts(text);
    checked.add(credentials, stored, isAccepted);
    if (!isAccepted) pauses.add(address, nanoTime.getAsLong() - startNanos);
    return result(isAccepted);
  }

  private static Result result(boolean isAccepted) {
    return isAccepted ? Result.ACCEPTED : Result.REJECTED;
  }

  /** A line break separates both, because no name and no password contains one. */
  private Blob hmac(String name, String text) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(key);
      return Blob.wrap(mac.doFinal((name + '\n' + text).getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has " + HMAC, e);
    }
  }

  private static CompletionStage<Result> done(Result result) {
    return CompletableFuture.completedStage(result);
  }
}
