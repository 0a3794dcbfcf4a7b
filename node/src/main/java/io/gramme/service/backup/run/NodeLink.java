package io.gramme.service.backup.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.net.HttpURLConnection;
import java.util.List;

/**
 * The requests of an operator to one node. Each call blocks for a limited time, and never fails.
 */
public interface NodeLink {

  /**
   * The response of the node.
   *
   * @param status the HTTP status, or 0 without a response
   * @param tree the JSON body; a missing node if there is none
   * @param reasons the reasons of a failure, for operators
   */
  record Response(int status, JsonNode tree, List<String> reasons) {

    public Response {
      reasons = List.copyOf(reasons);
    }

    public static Response silent(String reason) {
      return new Response(0, MissingNode.getInstance(), List.of(reason));
    }

    static Response failed(String reason) {
      return new Response(
          HttpURLConnection.HTTP_CONFLICT, MissingNode.getInstance(), List.of(reason));
    }

    public boolean isSilent() {
      return status == 0;
    }

    public boolean isDone() {
      return status >= HttpURLConnection.HTTP_OK && status < HttpURLConnection.HTTP_MULT_CHOICE;
    }

    /** All reasons in one line. */
    public String reason() {
      return String.join("; ", reasons);
    }
  }

  /** The HTTP address of the node; empty if it is unknown. */
  String address();

  /** Reads a document that the node has in memory, with a short timeout. */
  Response read(String path);

  Response get(String path);

  Response post(String path, JsonNode body);
}
