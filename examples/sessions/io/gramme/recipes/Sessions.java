package io.gramme.recipes;

import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import io.gramme.client.Codec;
import io.gramme.client.GrammeClient;
import io.gramme.client.Options;
import io.gramme.client.UnavailableException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Sessions that end with a logout, or half an hour after the last page view. */
final class Sessions {

  record Session(String user, String language) {}

  private final Bucket<Session> sessions;

  Sessions(GrammeClient client) {
    sessions =
        client
            .bucket(BucketName.of("sessions").inType("shop"), Codec.json(Session.class))
            .with(Options.DEFAULTS.expiring(Duration.ofMinutes(30)));
  }

  /** Each attempt has a new id, so a late one leaves only a session that no browser has. */
  String logIn(String user) {
    return Retry.thrice(() -> {
      String id = UUID.randomUUID().toString();
      sessions.put(id, new Session(user, "en"));
      return id;
    });
  }

  Optional<Session> view(String id) {
    return sessions.getAndRenew(id).value();
  }

  /** After an {@link UnavailableException}, show the user what the next view returns. */
  boolean setLanguage(String id, String language) {
    return sessions.patch(id, Map.of("language", language));
  }

  /** No id is used again, so a second delete is harmless. */
  void logOut(String id) {
    Retry.thrice(() -> {
      sessions.delete(id);
      return id;
    });
  }
}
