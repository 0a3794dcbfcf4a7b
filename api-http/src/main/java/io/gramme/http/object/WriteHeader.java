package io.gramme.http.object;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.causality.WriteIdentity.Attempt;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The header in which a client fixes the identity of a write that it may repeat. */
public final class WriteHeader {

  public static final String NAME = "X-Gramme-Write";

  /** The header of a response that names the time for the next attempt. */
  static final String TIME = "X-Gramme-Write-Time";

  private static final Pattern FORM =
      Pattern.compile("([0-9]{1,18}) ([0-9a-fA-F]{1,10}) (first|corrected|repeat|raised)");
  private static final Map<String, Attempt> ATTEMPTS =
      Map.of(
          "first",
          Attempt.RELAYED,
          "corrected",
          Attempt.CORRECTED,
          "repeat",
          Attempt.REPEAT,
          "raised",
          Attempt.RAISED);

  private WriteHeader() {}

  /** The identity in the text of the header; empty if the text is invalid. */
  static Optional<WriteIdentity> parse(String text) {
    Matcher parts = FORM.matcher(text.strip());
    if (!parts.matches()) return Optional.empty();
    HybridTime time = HybridTime.ofMicros(Long.parseLong(parts.group(1)));
    long nonce = Long.parseLong(parts.group(2), 16);
    return Optional.of(new WriteIdentity(time, nonce, ATTEMPTS.get(parts.group(3))));
  }

  /** 400 if a request that creates a key has the header: each copy would create another key. */
  public static Optional<Response> problemWithoutKey(Request request) {
    return request
        .header(NAME)
        .map(text -> Response.text(400, NAME + " needs a key in the path\n"));
  }

  /**
   * A success, which names a time if the client must send the write again to let it win. A client
   * that ignores it has a write that is stored, and ordered by the clocks.
   */
  public static Response raising(Response success, Optional<HybridTime> raiseTo) {
    return raiseTo.isEmpty() ? success : success.with(TIME, Long.toString(raiseTo.get().micros()));
  }

  static Response invalid() {
    return Response.text(
        400,
        NAME
            + " must be one line with the microseconds since 1970, up to 10 hexadecimal digits,"
            + " and first, corrected, repeat or raised\n");
  }
}
