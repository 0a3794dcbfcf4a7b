package io.gramme.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The steps of clients. */
final class DataSteps {

  private DataSteps() {}

  /** Fills the keys without a value, and changes some others. */
  static void write(Scene scene) {
    int written = 0;
    for (Key key : scene.model().keys()) {
      boolean isChosen = scene.random().nextInt(3) == 0;
      Client client = scene.client();
      if (!isChosen && !scene.model().stored(key).mayBeAbsent()) continue;
      client.write(key, scene.world().newText());
      written++;
    }
    scene.note("write %d keys", written);
    if (scene.is("siblings")) addSiblings(scene);
  }

  private static void addSiblings(Scene scene) {
    if (!scene.model().keepsSiblings(Bucket.CARTS)) PropertySteps.change(scene, "siblings");
    List<Key> keys = Dice.some(scene.random(), 12, Bucket.CARTS.keys());
    for (Key key : keys) {
      Client client = scene.client();
      if (scene.model().stored(key).mostTexts() < 3)
        client.addSibling(key, scene.world().newText());
    }
    scene.note("write %s without a context", keys);
  }

  /** Deletes a key of each bucket, or removes elements. */
  static void delete(Scene scene) {
    List<Key> keys = new ArrayList<>();
    for (Bucket bucket : scene.model().buckets())
      Dice.some(scene.random(), Integer.MAX_VALUE, bucket.keys()).stream()
          .filter(key -> !scene.model().stored(key).isAbsent())
          .limit(1)
          .forEach(keys::add);
    for (Key key : keys) {
      Bucket.Form form = key.bucket().form;
      boolean hasElements = form == Bucket.Form.SET || form == Bucket.Form.MAP;
      if (scene.is("elements") && hasElements) scene.client().removeElement(key);
      else scene.client().delete(key);
    }
    scene.note("delete %s%s", keys, scene.is("elements") ? ", or one of their elements" : "");
  }

  /** Replaces values by ones that expire, and waits for their end. */
  static void expire(Scene scene) {
    Map<Key, Permitted> ends = new HashMap<>();
    for (Bucket bucket : scene.model().buckets()) {
      if (bucket.form != Bucket.Form.VALUES) continue;
      Key key = scene.one(bucket.keys());
      String text = scene.world().newText();
      scene.client().writeExpiring(key, text);
      Permitted written = scene.model().stored(key);
      ends.put(key, written.map(state -> state.contains(text) ? Set.of() : state));
    }
    scene.note("write %s with a TTL of a second", ends.keySet());
    ends.forEach(scene.model()::put);
    for (Key key : ends.keySet())
      for (String id : scene.ring().running())
        Waiting.until(() -> new Client(scene.ring(), id).read(key));
  }

  /** Deletes keys, and waits until no member has a tombstone. */
  static void reap(Scene scene) {
    delete(scene);
    scene.note("wait for the reaping");
    for (Key key : scene.model().keys())
      if (scene.model().stored(key).isAbsent())
        Waiting.until(() -> requireReaped(scene.ring(), key));
  }

  private static void requireReaped(Ring ring, Key key) {
    Map<String, JsonNode> replicas = Audit.replicas(ring, key);
    Fault.require(
        replicas.values().stream().noneMatch(replica -> replica.path("held").asBoolean()),
        "%s has not reaped %s: %s",
        ring,
        key,
        replicas);
  }
}
