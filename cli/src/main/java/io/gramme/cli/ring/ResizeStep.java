package io.gramme.cli.ring;

import java.util.List;

/** What {@code resize} does next. */
sealed interface ResizeStep {

  record Done(String sentence) implements ResizeStep {}

  /** The reason can end without an operator. */
  record Wait(String reason) implements ResizeStep {}

  record Refuse(String reason) implements ResizeStep {}

  record Create() implements ResizeStep {}

  /** Drops the staged changes, which have these texts. */
  record Clear(List<String> changes) implements ResizeStep {}

  /** Lets a node that has left set its data aside. It then is a new node. */
  record Renew(String address) implements ResizeStep {}

  record StageJoin(String address) implements ResizeStep {}

  record StageLeave(String id) implements ResizeStep {}

  /** Commits a plan that has only the change with this text, which affects this node. */
  record Commit(String change, String node) implements ResizeStep {}
}
