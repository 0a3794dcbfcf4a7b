package io.gramme.documents;

import java.util.Optional;

/**
 * The response to a change of a user or of its grants.
 *
 * @param secret a secret that the node has created. It cannot show it again
 * @param warning present if a member may not accept that secret yet, or if most members lack the
 *     change
 */
public record ChangedUser(String name, Optional<String> secret, Optional<String> warning) {

  public ChangedUser withWarning(String text) {
    return new ChangedUser(name, secret, Optional.of(text));
  }
}
