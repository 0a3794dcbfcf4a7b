package io.gramme.recipes;

import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import io.gramme.client.Codec;
import io.gramme.client.GrammeClient;
import io.gramme.client.Options;
import java.time.Duration;

/** Allows each user a number of requests in the minute after the first one. */
final class RateLimit {

  private final Bucket<String> counts;
  private final int limit;

  RateLimit(GrammeClient client, int limit) {
    this.limit = limit;
    counts =
        client
            .bucket(BucketName.of("requests").inType("shop"), Codec.text())
            .with(Options.DEFAULTS.expiring(Duration.ofMinutes(1)));
  }

  /** A second attempt can count the request twice, which only makes the limit stricter. */
  boolean allows(String user) {
    return Retry.thrice(() -> counts.increment(user, 1)) <= limit;
  }
}
