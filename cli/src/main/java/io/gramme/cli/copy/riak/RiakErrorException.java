package io.gramme.cli.copy.riak;

import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import java.util.List;

/** Riak has answered a request with an error. The message is its text. */
final class RiakErrorException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Parts of the errors that follow from load, a failed node, or a replica that lacks a key. */
  private static final List<String> TEMPORARY =
      List.of("timeout", "overload", "_unsatisfied", "insufficient_vnodes", "all_nodes_down");

  RiakErrorException(String text) {
    super(text, null, false, false);
  }

  boolean isTemporary() {
    return TEMPORARY.stream().anyMatch(getMessage()::contains);
  }

  /** Whether the backend has no secondary indexes, as Bitcask. */
  boolean lacksIndexes() {
    return getMessage().contains("indexes_not_supported");
  }

  /** Whether the user lacks a permission, so that all further keys would fail too. */
  boolean isDenied() {
    return getMessage().startsWith("Permission denied");
  }

  /** The end of the command, with the next step if the error shows one. */
  StoppedException stop(String what) {
    String advice =
        getMessage().startsWith("Security is enabled") ? ". Use --riak-ca and --riak-user" : "";
    return new StoppedException(
        isTemporary() ? Exit.UNREACHABLE : Exit.REFUSED, what + ": " + getMessage() + advice);
  }
}
