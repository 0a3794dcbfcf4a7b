package io.gramme.soak;

import io.gramme.soak.history.Content;
import io.gramme.soak.history.Entry.MirrorAudit;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Lets a consumer reach the end of its feed on a healed ring, and records the bucket. */
record MirrorAuditor(FeedConsumer consumer, List<Integer> members, HistoryFile history) {

  /**
   * Limit "Late writes". It is longer than a lease. A missed change stays missed, so this time
   * hides none.
   */
  private static final Duration SETTLING = Duration.ofSeconds(10);

  /**
   * Appends an audit of the mirror. It ignores the keys of other buckets.
   *
   * @param audited the contents that an audit has just read
   * @param unread further keys to compare
   */
  void audit(Map<Key, Content> audited, List<Key> unread) throws InterruptedException {
    long beginMicros = history.nowMicros();
    Map<String, Content> bucket = new TreeMap<>();
    audited.forEach((key, content) -> {
      if (consumer.feed().contains(key)) bucket.put(key.name(), content);
    });
    read(unread.stream().filter(consumer.feed()::contains).map(Key::name).toList(), bucket);
    consumer.catchUp(members);
    // A lease can end, and a write without a response can take effect, after the read of its key.
    Deadline settled = Deadline.after(SETTLING);
    while (!consumer.mirror().differences(bucket).isEmpty() && !settled.hasPassed()) {
      Thread.sleep(Deadline.POLL_MILLIS);
      read(consumer.mirror().differences(bucket), bucket);
      consumer.catchUp(members);
    }
    history.append(new MirrorAudit(consumer.feed(), history.since(beginMicros), bucket));
  }

  private void read(List<String> keys, Map<String, Content> bucket) throws InterruptedException {
    for (String key : keys)
      Deadline.await(
          "a key of a mirror was not read",
          () -> {
            Optional<Content> content = consumer.read(members, key);
            content.ifPresent(it -> bucket.put(key, it));
            return content.isPresent() ? Optional.empty() : Optional.of(key);
          });
  }
}
