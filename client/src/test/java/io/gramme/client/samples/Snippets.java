package io.gramme.client.samples;

import io.gramme.client.AsyncBucket;
import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import io.gramme.client.ClientSettings;
import io.gramme.client.Codec;
import io.gramme.client.Context;
import io.gramme.client.Found;
import io.gramme.client.GrammeClient;
import io.gramme.client.Hedging;
import io.gramme.client.Limits;
import io.gramme.client.Name;
import io.gramme.client.Options;
import io.gramme.client.Resolver;
import io.gramme.client.UnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The examples of the Javadoc and of docs/use/java-client.md. */
final class Snippets {

  private Snippets() {}

  static String readAndWrite(String address) {
    try (GrammeClient client = GrammeClient.connect(address)) {
      Bucket<String> notes = client.bucket("notes", Codec.text());
      notes.put("monday", "bread");
      Found<String> found = notes.get("monday");
      notes.put("monday", found.value().orElse("") + ", milk", found.context());
      return notes.get("monday").value().orElse("nothing");
    }
  }

  static ShoppingCart update(GrammeClient client) {
    Bucket<ShoppingCart> carts =
        client
            .bucket(BucketName.of("carts").inType("siblings"), Codec.json(ShoppingCart.class))
            .resolving(Resolver.merging(ShoppingCart::union));
    return carts.update("dora", ShoppingCart.EMPTY, cart -> cart.plus("bread"));
  }

  static boolean delete(GrammeClient client) {
    Bucket<String> notes = client.bucket("notes", Codec.text());
    Found<String> found = notes.get("monday");
    notes.delete("monday", found.context());
    return notes.get("monday").isEmpty();
  }

  static String conditional(GrammeClient client) {
    Bucket<String> pages = client.bucket(BucketName.of("pages").inType("siblings"), Codec.text());
    pages.putIfAbsent("start", "Welcome");
    Found<String> opened = pages.get("start");
    boolean isSaved = pages.putIfUnchanged("start", "Welcome back", opened);
    return isSaved ? pages.get("start").value().orElse("nothing") : "not saved";
  }

  static boolean expiring(GrammeClient client) {
    Bucket<String> sessions = client.bucket("sessions", Codec.text());
    Options halfAnHour = Options.DEFAULTS.expiring(Duration.ofMinutes(30));
    sessions.with(halfAnHour).put("ann", "here");
    Found<String> found = sessions.get("ann");
    Options left = found.expiresIn().map(Options.DEFAULTS::expiring).orElse(Options.DEFAULTS);
    sessions.with(left).put("ann", "still here", found.context());
    return sessions.get("ann").value().filter("still here"::equals).isPresent();
  }

  static CompletableFuture<Integer> async(GrammeClient client) {
    AsyncBucket<byte[]> blobs = client.bucket("blobs", Codec.bytes()).async();
    byte[] picture = {1, 2, 3};
    return blobs
        .put(Name.of("picture"), picture, Context.NONE)
        .thenCompose(done -> blobs.get(Name.of("picture")))
        .thenApply(found -> found.value().orElse(new byte[0]).length);
  }

  static String failures(GrammeClient client) {
    Bucket<String> notes = client.bucket("notes", Codec.text()).with(Options.DEFAULTS.w(3).pw(3));
    try {
      notes.put("monday", "bread");
      return "stored";
    } catch (UnavailableException e) {
      return e.mayHaveSucceeded() ? "look before you write again" : "not stored";
    }
  }

  static ClientSettings settings(String... addresses) {
    return ClientSettings.of(addresses).with(Hedging.OFF).with(new Limits(32, 1 << 20, 4 << 20));
  }
}
