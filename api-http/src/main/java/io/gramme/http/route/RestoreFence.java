package io.gramme.http.route;

import io.gramme.documents.ErrorReason;
import io.gramme.documents.RestoreMark;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Route;
import java.util.Optional;

/** Keeps all but the restore itself away from the keys of a ring that receives one. */
record RestoreFence(RestoreMark mark) {

  private static final Response CLOSED =
      Response.unavailable(ErrorReason.NOT_READY, "not ready: " + RestoreMark.CLOSED);
  private static final Response OTHER_RESTORE =
      Response.text(409, "the ring no longer waits for this run of the restore\n");

  /** The response to a request that must not pass. */
  Optional<Response> refusal(Request request) {
    if (request.route().isData())
      return Optional.of(CLOSED).filter(it -> mark.closesRing() && isForKeys(request));
    if (!Trait.IMPORT.appliesTo(request)) return Optional.empty();
    Optional<String> restore = request.query().first(RestoreMark.PARAMETER);
    if (mark.admits(restore)) return Optional.empty();
    return Optional.of(restore.isPresent() ? OTHER_RESTORE : CLOSED);
  }

  /** The restore reads records, and an operator corrects properties that stop it. */
  private static boolean isForKeys(Request request) {
    Route route = request.route();
    if (route instanceof Route.OfType type)
      return switch (type.part()) {
        case ITSELF, PROPERTIES -> false;
        case BUCKETS, SMALL_BUCKETS -> true;
      };
    if (route instanceof Route.OfBucket bucket)
      return switch (bucket.part()) {
        case PROPERTIES, INDEXES, PERMISSIONS, RECORDS -> false;
        case ITSELF, KEYS, BATCH, RANGES, CHANGES, DATATYPES -> true;
      };
    return route instanceof Route.OfKey || route instanceof Route.OfIndex;
  }
}
