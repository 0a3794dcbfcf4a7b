package io.gramme.redis.session;

import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Key;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.keys.Ordering;
import io.gramme.redis.resp.Reply;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A command with what it needs in order to run.
 *
 * @param name the name in the audit log; never bytes of the client
 * @param isOpen whether it runs without a login
 * @param needs the permissions on the database
 * @param places its part of the {@link #PLACES} of a connection
 * @param joinable the key of a command that needs far less room if it joins the others for that key
 */
public record Request(
    String name,
    boolean isOpen,
    Set<Permission> needs,
    int places,
    Ordering ordering,
    Optional<Key> joinable,
    Work work) {

  /** The number of commands of a connection that run at once. One that takes all runs alone. */
  public static final int PLACES = 64;

  /** Begins a command that has passed its check, on the thread of its connection. */
  @FunctionalInterface
  public interface Work {
    CompletionStage<Reply> begin(Call call) throws CommandException;
  }

  /** A command whose reply exists at once. */
  @FunctionalInterface
  interface Local {
    Reply run(Call call) throws CommandException;
  }

  Request(
      String name,
      boolean isOpen,
      Set<Permission> needs,
      int places,
      Ordering ordering,
      Work work) {
    this(name, isOpen, needs, places, ordering, Optional.empty(), work);
  }

  /** A command that has no keys, or runs alone. */
  Request(String name, boolean isOpen, Set<Permission> needs, int places, Work work) {
    this(name, isOpen, needs, places, Ordering.NONE, work);
  }

  /** A command of any user that concerns no key. */
  static Request local(String name, Local local) {
    return new Request(
        name, false, Set.of(), 1, call -> CompletableFuture.completedFuture(local.run(call)));
  }

  /** A command that is rejected. A client without a required login receives that error instead. */
  static Request rejected(String name, CommandException error) {
    return local(
        name,
        call -> {
          throw error;
        });
  }

  /** The same, after all earlier commands and before all later ones. */
  Request alone() {
    return new Request(name, isOpen, needs, PLACES, work);
  }

  /** The same, also without a login. */
  Request open() {
    return new Request(name, true, needs, places, ordering, work);
  }

  /** The same, {@link #joinable} at a key. */
  Request joining(Key key) {
    return new Request(name, isOpen, needs, places, ordering, Optional.of(key), work);
  }

  /** The same with permissions. */
  Request needing(Set<Permission> permissions) {
    return new Request(name, isOpen, permissions, places, ordering, work);
  }
}
