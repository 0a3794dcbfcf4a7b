package io.gramme.documents;

import java.util.Optional;

/**
 * The response to a change of a user or of its grants.
 *
 * @param secret a secret that the node has created. It cannot show it again
 * @param warning present if a member may not accept that secret yet, if the type of a grant does
 *     not exist, or if most members lack the change
 * @param note present after a grant while no node checks grants
 */
public record ChangedUser(
    String name, Optional<String> secret, Optional<String> warning, Optional<String> note) {

  public static final String ACCESS_IS_OFF =
      "Access is off, so every client may do everything. The command secure shows the next step.";

  public ChangedUser(String name, Optional<String> secret, Optional<String> warning) {
    this(name, secret, warning, Optional.empty());
  }

  public ChangedUser withWarning(String text) {
    return new ChangedUser(name, secret, Optional.of(text), note);
  }
}
