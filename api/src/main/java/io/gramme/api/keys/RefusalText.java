package io.gramme.api.keys;

import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.request.coordination.Refusal;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The sentence that explains a refusal to a client. It is that of Riak's HTTP API, if one exists.
 */
public record RefusalText(Refusal refusal) {

  /** The sentence for a fault of the node's own code. It tells a client nothing about that code. */
  public static final String INTERNAL_ERROR = "internal error; the server's log says more";

  /** In place of "overloaded", after which a client would repeat an increment. */
  public static final String STORED_WITHOUT_RESPONSE =
      "the change is stored, but the node has no memory for its response; read the result, and do"
          + " not repeat the change";

  /**
   * The sentence for a quorum above N.
   *
   * @param name the name of the parameter or property, or several names
   */
  public static String quorumExceeds(String name, int replicas) {
    return "Specified " + name + " invalid for bucket n value of " + replicas;
  }

  /** The sentence for a read. */
  public String ofRead() {
    return refusal instanceof Refusal.QuorumExceedsReplicas exceeds
        ? quorumExceeds("r/pr/node_confirms values", exceeds.replicas())
        : sentence();
  }

  /** The sentence for an update that must not be applied twice. */
  public String ofIncrement() {
    return refusal.mayBeApplied() ? mayBeApplied("increment") : sentence();
  }

  /** The error that ends a stream of JSON documents. Riak's clients expect {@code timeout}. */
  public String inStream() {
    return refusal instanceof Refusal.TimedOut ? "timeout" : sentence();
  }

  /** The sentence for any other request. */
  public String sentence() {
    return switch (refusal) {
      case Refusal.Unsatisfied unsatisfied -> unsatisfied(unsatisfied);
      case Refusal.TokenUnsatisfied token -> tokenUnsatisfied(token.silent());
      case Refusal.TimedOut _ -> "request timed out";
      case Refusal.Overloaded overloaded -> "overloaded: " + overloaded.what() + "; try again";
      case Refusal.DiskError error -> diskError(error.kind());
      case Refusal.NotReady notReady -> "not ready: " + notReady.why() + "; try again";
      case Refusal.NoMajority none ->
          "not ready: no majority of the key's replicas votes (" + none.why() + "); try again";
      case Refusal.RingChanged _ ->
          "the ring has moved on since the request was planned; try again";
      case Refusal.OutcomeUnknown _, Refusal.FailedOnDisk _ -> mayBeApplied("update");
      case Refusal.WrongTime _ ->
          "not ready: the time in X-Gramme-Write is too early, or far from the ring's; use the"
              + " time of the response header X-Gramme-Write-Time";
      case Refusal.QuorumExceedsReplicas exceeds ->
          quorumExceeds("w/dw/pw/node_confirms values", exceeds.replicas());
      case Refusal.TooManySiblings siblings ->
          "the key has "
              + siblings.limit()
              + " siblings, and one more is too many; read them, merge them, and write the result"
              + " back with the X-Riak-Vclock of the read";
      case Refusal.ObjectTooLarge tooLarge ->
          "all siblings of a key together have at most "
              + tooLarge.limitBytes()
              + " bytes, and 384 KiB more with their metadata; read them, merge them, and write the"
              + " result with its X-Riak-Vclock";
      case Refusal.ExceedsIndex it -> it.sentence();
      case Refusal.WrongDataType _ ->
          "the key contains another datatype, or a value, that its bucket type does not have;"
              + " to put a value under the key of an old counter, or the reverse, delete the key first";
      case Refusal.StateTooLarge tooLarge ->
          "the key would have more than "
              + tooLarge.limitBytes()
              + " bytes (gramme.limits.state-bytes); divide it among several keys";
      case Refusal.ContextOutdated _ ->
          "the context is older than a delete of the key or than an update of a counter that"
              + " the request removes, or no replica that responds has its versions, or its time or"
              + " that of the write is too far ahead; nothing was changed; read the key again, and send the"
              + " context of that read, or correct the clock of the client";
      case Refusal.ConditionFailed _, Refusal.CheckFailed _ ->
          "the condition does not hold; nothing was changed";
    };
  }

  /**
   * Clients of 0.6.0 repeat a request whose text begins with "disk error", so the cause comes last.
   */
  private String mayBeApplied(String request) {
    String cause =
        refusal instanceof Refusal.FailedOnDisk
            ? "; the replica's disk rejects writes, see gramme status --cluster"
            : "";
    return "the " + request + " may have been applied; read the value before you retry" + cause;
  }

  /** Clients of 0.6.0 recognize this refusal by its first words. */
  private static String tokenUnsatisfied(List<NodeId> silent) {
    if (silent.isEmpty())
      return "token unsatisfied: all replicas have responded, and none has the write; if the ring has lost it, read without the token, which passes after gramme.tombstones.grace";
    return "token unsatisfied: the write may be on "
        + silent.stream().map(NodeId::value).collect(Collectors.joining(", "))
        + ", which this node cannot read now; try again, or use another node";
  }

  private static String diskError(Refusal.DiskError.Kind kind) {
    String cause =
        switch (kind) {
          case FULL -> "the replica's disk is full";
          case FAILING -> "the replica's disk rejects writes";
          case DAMAGED -> "the replica's record of this key is damaged";
        };
    return "disk error: " + cause + "; try again, or see gramme status --cluster";
  }

  private static String unsatisfied(Refusal.Unsatisfied unsatisfied) {
    Requirement requirement = unsatisfied.requirement();
    if (requirement == Requirement.W) return "Too Many write failures to satisfy W/DW";
    String name = requirement == Requirement.NODE_CONFIRMS ? "node_confirms" : requirement.name();
    return name
        + "-value unsatisfied: "
        + unsatisfied.got()
        + "/"
        + unsatisfied.required()
        + unverifiedText(unsatisfied.unverified());
  }

  /**
   * The replicas whose "not found" does not count, so that the client can explain the missing
   * responses.
   */
  private static String unverifiedText(List<NodeId> unverified) {
    if (unverified.isEmpty()) return "";
    String nodes = unverified.stream().map(NodeId::value).collect(Collectors.joining(", "));
    return unverified.size() == 1
        ? "; " + nodes + " may lack data and is not caught up yet"
        : "; " + nodes + " may lack data and are not caught up yet";
  }
}
