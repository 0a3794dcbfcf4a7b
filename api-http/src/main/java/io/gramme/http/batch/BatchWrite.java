package io.gramme.http.batch;

import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Blob;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.Client;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Query;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.RequestTarget;
import io.gramme.http.exchange.Route;
import io.gramme.http.exchange.Segment;
import io.gramme.http.object.WriteHeader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One write of a batch, in the terms of a single request.
 *
 * @param value empty for a delete
 * @param isTooLarge whether the value exceeds the limit; its bytes can then be missing
 */
record BatchWrite(Blob key, List<Header> headers, Optional<Blob> value, boolean isTooLarge) {

  Permission permission() {
    return value.isPresent() ? Permission.PUT : Permission.DELETE;
  }

  /** The single request, with the parameters and the identity of its batch. */
  Request in(Request batch, BucketPath path, Duration timeout, Duration queued) {
    List<Query.Parameter> parameters = new ArrayList<>(batch.query().parameters());
    parameters.add(0, new Query.Parameter("timeout", Blob.utf8(Long.toString(timeout.toMillis()))));
    Route route = new Route.OfKey(path, new Segment(key), Route.OfKey.Content.VALUE);
    List<Header> all = new ArrayList<>(headers);
    for (Header header : batch.headers()) if (header.isNamed(WriteHeader.NAME)) all.add(header);
    return new Request(
        value.isPresent() ? "PUT" : "DELETE",
        new RequestTarget(batch.target().segments(), route, false, new Query(parameters)),
        all,
        value.orElse(Blob.EMPTY),
        Client.ALWAYS_CONNECTED,
        WriteReader.HEADERS.inverse(),
        queued);
  }
}
