package io.gramme.cluster.access;

import com.google.common.hash.Hashing;
import io.gramme.core.model.Blob;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * A stored secret of a user. The node created it at random, so a fast hash protects it.
 *
 * @param hash the SHA-256 of the secret
 */
public record Secret(Blob hash) {

  private static final int BYTES = 32;

  /** A new secret of 32 random bytes, as text. */
  public static String create(SecureRandom random) {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** Whether a text has the form of {@link #create}. A shorter one could be guessed. */
  public static boolean isValid(String text) {
    return text.matches("[A-Za-z0-9_-]{43}");
  }

  /** The stored form of a secret. */
  public static Secret of(String secret) {
    return new Secret(Blob.wrap(sha256(secret)));
  }

  /** Whether this is the stored form of a secret. The time does not depend on the difference. */
  public boolean accepts(String secret) {
    return MessageDigest.isEqual(hash.bytes(), sha256(secret));
  }

  private static byte[] sha256(String secret) {
    return Hashing.sha256().hashString(secret, StandardCharsets.UTF_8).asBytes();
  }

  /** Keeps the hash out of logs. */
  @Override
  public String toString() {
    return "Secret";
  }
}
