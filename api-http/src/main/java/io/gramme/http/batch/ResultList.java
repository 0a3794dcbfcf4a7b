package io.gramme.http.batch;

import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Body;
import io.gramme.http.exchange.BodyWriter;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Status;
import java.util.List;
import java.util.Optional;

/** The document {@code {"results":[...]}}, from results that are JSON already. Not thread-safe. */
public final class ResultList {

  private final BodyWriter bytes = new BodyWriter();
  private boolean isEmpty = true;

  public ResultList() {
    write(Blob.utf8("{\"results\":["));
  }

  public void add(Body result) {
    if (!isEmpty) bytes.write(',');
    isEmpty = false;
    result.pieces().forEach(this::write);
  }

  /** Ends the document. A continuation needs no escapes. */
  public Response end(Optional<String> continuation) {
    write(
        Blob.utf8(
            "]" + continuation.map(it -> ",\"continuation\":\"" + it + '"').orElse("") + "}"));
    return new Response(Status.OK, Response.JSON, List.of(), bytes.body());
  }

  private void write(Blob piece) {
    bytes.write(piece.bytes(), 0, piece.size());
  }
}
