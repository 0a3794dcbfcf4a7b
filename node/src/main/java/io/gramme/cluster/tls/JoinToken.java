package io.gramme.cluster.tls;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Endpoint;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets a node fetch the ring key, and thus gives full control of the ring until it expires. Every
 * holder of that key can check it, without stored state.
 *
 * @param address of the node that has made it
 * @param authority the public ring key, by which the new node recognizes that node
 * @param proof authenticates the other fields
 */
public record JoinToken(Endpoint address, Blob authority, long expirySeconds, Blob proof) {

  public static final Duration LIFETIME = Duration.ofHours(24);

  /** All tokens begin with this. */
  public static final String PREFIX = "gramme1:";

  private static final int AUTHORITY_BYTES = 33;
  private static final int PROOF_BYTES = 16;

  /** A file can have the whole output of the command that has printed the token. */
  private static final Pattern TOKEN =
      Pattern.compile(PREFIX + "([^\\s'\"]{1,260}:[0-9]{1,5}):([A-Za-z0-9_-]{76})(?![\\w-])");

  public static JoinToken create(RingKey key, Endpoint address, Instant now) {
    long expiry = now.plus(LIFETIME).getEpochSecond();
    return new JoinToken(address, key.point(), expiry, proof(key, address, expiry));
  }

  private static Blob proof(RingKey key, Endpoint address, long expirySeconds) {
    byte[] fields = (PREFIX + address + " " + expirySeconds).getBytes(StandardCharsets.UTF_8);
    return Blob.wrap(Arrays.copyOf(key.authenticate(fields), PROOF_BYTES));
  }

  /**
   * Finds the token in a text.
   *
   * @throws IllegalArgumentException if there is none; the message does not repeat the text
   */
  public static JoinToken parse(String text) {
    Matcher token = TOKEN.matcher(text);
    if (!token.find() || !Endpoint.isValid(token.group(1)))
      throw new IllegalArgumentException(
          "the token is cut or mistyped: it is one word, with "
              + PREFIX
              + "HOST:PORT: and 76 further characters");
    ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(token.group(2)));
    return new JoinToken(
        new Endpoint(token.group(1)),
        take(bytes, AUTHORITY_BYTES),
        bytes.getLong(),
        take(bytes, PROOF_BYTES));
  }

  private static Blob take(ByteBuffer from, int count) {
    byte[] bytes = new byte[count];
    from.get(bytes);
    return Blob.wrap(bytes);
  }

  /** The token itself, which is a secret. */
  public String text() {
    ByteBuffer bytes = ByteBuffer.allocate(AUTHORITY_BYTES + Long.BYTES + PROOF_BYTES);
    bytes.put(authority.bytes()).putLong(expirySeconds).put(proof.bytes());
    return PREFIX + address + ":" + Base64.getUrlEncoder().encodeToString(bytes.array());
  }

  /** Whether a certificate is that of a node with the ring key of this token. */
  public boolean isOfIssuer(X509Certificate server) {
    try {
      server.verify(RingKey.publicKey(authority));
      return CertificateKind.uriIn(server).flatMap(CertificateKind.NODE::nameIn).isPresent();
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Whether the token names one of these keys. That does not prove it valid. */
  public boolean names(RingKeys keys) {
    return keys.all().stream().anyMatch(key -> key.point().equals(authority));
  }

  /** The reason why a node with these keys rejects the token; empty if it is valid. */
  public Optional<String> objection(RingKeys keys, Instant now) {
    if (keys.all().stream().noneMatch(this::isMadeWith))
      return Optional.of("the token is mistyped, or belongs to another ring key");
    return now.getEpochSecond() > expirySeconds
        ? Optional.of("the token has expired at " + Instant.ofEpochSecond(expirySeconds))
        : Optional.empty();
  }

  private boolean isMadeWith(RingKey key) {
    return key.point().equals(authority)
        && MessageDigest.isEqual(proof.bytes(), proof(key, address, expirySeconds).bytes());
  }

  /** Keeps the token out of logs. */
  @Override
  public String toString() {
    return "a token of " + address;
  }
}
