package io.gramme.cluster.access;

import io.gramme.core.model.Blob;
import io.gramme.core.model.PrintableText;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The stored password of a user. A person has chosen it, so a slow hash protects it: PBKDF2 with
 * HMAC-SHA-256.
 *
 * @param rounds the number of iterations; 0 for {@link #NONE}
 * @param salt differs between users, and between rings
 * @param hash the result
 */
public record Password(int rounds, Blob salt, Blob hash) {

  /** The password of a user without one. It accepts no text. */
  public static final Password NONE = new Password(0, Blob.EMPTY, Blob.EMPTY);

  /** The size of a salt. */
  public static final int SALT_BYTES = 16;

  /** The highest length of a new password. */
  public static final int MAX_CHARACTERS = 300;

  static final int ROUNDS = 600_000;

  private static final int HASH_BITS = 256;

  /** Whether a text is valid as a new password. */
  public static boolean isValid(String text) {
    return !text.isEmpty()
        && text.length() <= MAX_CHARACTERS
        && PrintableText.of(text).equals(text);
  }

  /** The stored form of a password. Takes some tenths of a second. */
  public static Password of(String password, Blob salt) {
    return of(password, salt, ROUNDS);
  }

  static Password of(String password, Blob salt, int rounds) {
    return new Password(rounds, salt, hash(password, salt, rounds));
  }

  public boolean isSet() {
    return rounds > 0;
  }

  /** Whether this is the stored form of a password. Takes some tenths of a second. */
  public boolean accepts(String password) {
    return isSet() && MessageDigest.isEqual(hash.bytes(), hash(password, salt, rounds).bytes());
  }

  private static Blob hash(String password, Blob salt, int rounds) {
    PBEKeySpec key = new PBEKeySpec(password.toCharArray(), salt.bytes(), rounds, HASH_BITS);
    try {
      SecretKeyFactory hashes = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256");
      return Blob.wrap(hashes.generateSecret(key).getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime has no PBKDF2 with HMAC-SHA-256", e);
    } finally {
      key.clearPassword();
    }
  }

  /** Keeps the hash out of logs. */
  @Override
  public String toString() {
    return isSet() ? "Password" : "no password";
  }
}
