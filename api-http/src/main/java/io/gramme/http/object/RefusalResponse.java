package io.gramme.http.object;

import io.gramme.coordination.Refusal;
import io.gramme.http.exchange.Response;
import io.gramme.model.NodeId;
import io.gramme.quorum.Requirement;
import java.util.List;
import java.util.stream.Collectors;

/** Converts a refusal into a response, with Riak's text if Riak has one. */
public record RefusalResponse(Refusal refusal) {

  private static final String RETRY_AFTER = "Retry-After";

  static Response timedOut() {
    return Response.text(503, "request timed out\n");
  }

  /**
   * 400 with Riak's text.
   *
   * @param name the name of the parameter or property, or several names
   */
  static Response quorumExceeds(String name, int replicas) {
    return Response.text(
        400, "Specified " + name + " invalid for bucket n value of " + replicas + "\n");
  }

  /** The response to a read. */
  public Response responseToRead() {
    return refusal instanceof Refusal.QuorumExceedsReplicas exceeds
        ? quorumExceeds("r/pr/node_confirms values", exceeds.replicas())
        : response();
  }

  /** The response to an update that must not be applied twice. */
  public Response responseToIncrement() {
    return refusal.mayBeApplied() ? mayBeApplied("increment") : response();
  }

  /** Clients repeat a request whose text begins with "disk error", so the cause comes last. */
  private Response mayBeApplied(String request) {
    String cause =
        refusal instanceof Refusal.FailedOnDisk
            ? "; the replica's disk rejects writes, see gramme status --cluster"
            : "";
    return Response.text(
        503,
        "the "
            + request
            + " may have been applied; read the value before you retry"
            + cause
            + "\n");
  }

  /**
   * The response to any other request. It has a {@code Retry-After} header if a retry can succeed.
   */
  public Response response() {
    if (refusal instanceof Refusal.Unsatisfied unsatisfied) return unsatisfied(unsatisfied);
    if (refusal instanceof Refusal.TimedOut) return timedOut();
    if (refusal instanceof Refusal.Overloaded overloaded)
      return Response.text(503, "overloaded: " + overloaded.what() + "; try again\n")
          .with(RETRY_AFTER, "1");
    if (refusal instanceof Refusal.DiskError error) return diskError(error.kind());
    if (refusal instanceof Refusal.NotReady notReady)
      return Response.text(503, "not ready: " + notReady.why() + "; try again\n")
          .with(RETRY_AFTER, "1");
    if (refusal instanceof Refusal.RingChanged)
      return Response.text(503, "the ring has moved on since the request was planned; try again\n")
          .with(RETRY_AFTER, "1");
    if (refusal instanceof Refusal.QuorumExceedsReplicas exceeds)
      return quorumExceeds("w/dw/pw/node_confirms values", exceeds.replicas());
    if (refusal instanceof Refusal.TooManySiblings siblings)
      return Response.text(
          409,
          "the key has "
              + siblings.limit()
              + " siblings, and one more is too many; read them, merge them, and write the result"
              + " back with the X-Riak-Vclock of the read\n");
    if (refusal instanceof Refusal.ObjectTooLarge tooLarge)
      return Response.text(
          413,
          "all siblings of a key together have at most "
              + tooLarge.limitBytes()
              + " bytes; read them, merge them, and write the result with its X-Riak-Vclock\n");
    if (refusal instanceof Refusal.WrongDataType)
      return Response.text(
          409,
          "the key contains another datatype, or a value, that its bucket type does not have\n");
    if (refusal instanceof Refusal.StateTooLarge tooLarge)
      return Response.text(
          413,
          "the key would have more than "
              + tooLarge.limitBytes()
              + " bytes (gramme.limits.state-bytes); divide it among several keys\n");
    if (refusal instanceof Refusal.OutcomeUnknown || refusal instanceof Refusal.FailedOnDisk)
      return mayBeApplied("update");
    if (refusal instanceof Refusal.ContextOutdated)
      return Response.text(
          412,
          "the context is older than a delete of the key, and nothing was changed; read the key"
              + " again, and send the context of that read\n");
    if (refusal instanceof Refusal.WrongTime wrong)
      return Response.text(
              503,
              "not ready: the time in "
                  + WriteHeader.NAME
                  + " is too early, or far from the ring's; use the time of the response header "
                  + WriteHeader.TIME
                  + "\n")
          .with(WriteHeader.TIME, Long.toString(wrong.required().micros()));
    throw new IllegalStateException("no response exists for this refusal: " + refusal);
  }

  private static Response diskError(Refusal.DiskError.Kind kind) {
    String cause =
        switch (kind) {
          case FULL -> "the replica's disk is full";
          case FAILING -> "the replica's disk rejects writes";
          case DAMAGED -> "the replica's record of this key is damaged";
        };
    return Response.text(
            503, "disk error: " + cause + "; try again, or see gramme status --cluster\n")
        .with(RETRY_AFTER, "1");
  }

  private static Response unsatisfied(Refusal.Unsatisfied unsatisfied) {
    Requirement requirement = unsatisfied.requirement();
    if (requirement == Requirement.W)
      return Response.text(503, "Too Many write failures to satisfy W/DW\n");
    String name = requirement == Requirement.NODE_CONFIRMS ? "node_confirms" : requirement.name();
    return Response.text(
        503,
        name
            + "-value unsatisfied: "
            + unsatisfied.got()
            + "/"
            + unsatisfied.required()
            + unverifiedText(unsatisfied.unverified())
            + "\n");
  }

  /**
   * The replicas whose "not found" does not count, so that the client can explain the missing
   * responses.
   */
  private static String unverifiedText(List<NodeId> unverified) {
    if (unverified.isEmpty()) return "";
    String nodes = unverified.stream().map(NodeId::value).collect(Collectors.joining(", "));
    return unverified.size() == 1
        ? "; " + nodes + " has lost data and is not caught up yet"
        : "; " + nodes + " have lost data and are not caught up yet";
  }
}
