package io.gramme.recipes;

import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import io.gramme.client.Codec;
import io.gramme.client.GrammeClient;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/** Accounts with unique e-mail addresses. An account exists once its address names its id. */
final class Accounts {

  record Profile(String email, String name) {}

  private final Bucket<Profile> profiles;
  private final Bucket<String> claims;

  Accounts(GrammeClient client) {
    profiles = client.bucket(BucketName.of("profiles").inType("shop"), Codec.json(Profile.class));
    claims = client.bucket(BucketName.of("emails").inType("shop"), Codec.text());
  }

  /** Returns the id of the new account; empty if the address is taken. */
  Optional<String> register(Profile profile) {
    String id = UUID.randomUUID().toString();
    String email = profile.email().toLowerCase(Locale.ROOT);
    Retry.thrice(() -> profiles.putIfAbsent(id, profile));
    // The claim that exists can be that of an earlier attempt.
    if (Retry.thrice(() -> claims.putIfAbsent(email, id) || id.equals(owner(email).orElse(""))))
      return Optional.of(id);
    return Retry.thrice(() -> {
      profiles.delete(id);
      return Optional.empty();
    });
  }

  Optional<Profile> find(String email) {
    return owner(email.toLowerCase(Locale.ROOT)).flatMap(id -> profiles.get(id).value());
  }

  private Optional<String> owner(String email) {
    return claims.get(email).value();
  }
}
