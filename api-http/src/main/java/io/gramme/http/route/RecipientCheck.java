package io.gramme.http.route;

import io.gramme.documents.ErrorReason;
import io.gramme.documents.Recipient;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Rejects requests that are meant for another ring or data directory. Thread-safe.
 *
 * @param ring the identity of this node's ring
 * @param directory the id of its data directory
 */
public record RecipientCheck(Supplier<Optional<String>> ring, String directory) {

  private static final Response REFUSAL =
      Response.text(
              421,
              "this node has another ring or data directory than the request names in "
                  + Recipient.HEADER
                  + "; nothing was changed\n")
          .because(ErrorReason.WRONG_RECIPIENT);

  Optional<Response> refusal(Request head) {
    Optional<String> named = head.header(Recipient.HEADER);
    return named.isEmpty() || Recipient.parse(named.get()).includes(ring.get(), directory)
        ? Optional.empty()
        : Optional.of(REFUSAL);
  }
}
