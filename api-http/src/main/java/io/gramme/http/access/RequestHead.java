package io.gramme.http.access;

import com.google.common.primitives.Bytes;
import io.gramme.api.access.Attempt;
import io.gramme.api.access.Credentials;
import io.gramme.api.access.Requirement;
import io.gramme.http.exchange.Request;
import io.gramme.http.route.Trait;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** Reads from the head of a request what the access check and the audit log need. */
record RequestHead(Request request) {

  private static final String SCHEME = "Basic ";

  Attempt attempt(Requirement needs) {
    return new Attempt(request.client().peer(), credentials(), request.method(), needs, kind());
  }

  private Attempt.Kind kind() {
    if (request.isChange()) return Attempt.Kind.CHANGE;
    return request.isRead() && Trait.PROBE.appliesTo(request)
        ? Attempt.Kind.PROBE
        : Attempt.Kind.READ;
  }

  /** The credentials in the header {@code Authorization: Basic} (RFC 7617). */
  Credentials credentials() {
    List<String> lines = request.headerLines("Authorization");
    if (lines.isEmpty()) return Credentials.NONE;
    if (lines.size() > 1 || !lines.get(0).regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
      return new Credentials.Malformed();
    try {
      return split(Base64.getDecoder().decode(lines.get(0).substring(SCHEME.length()).strip()));
    } catch (IllegalArgumentException notBase64) {
      return new Credentials.Malformed();
    }
  }

  /** The secret is everything after the first colon. */
  private static Credentials split(byte[] bytes) {
    int colon = Bytes.indexOf(bytes, (byte) ':');
    if (colon < 0) return new Credentials.Malformed();
    return Credentials.of(
        Arrays.copyOf(bytes, colon), Arrays.copyOfRange(bytes, colon + 1, bytes.length));
  }
}
