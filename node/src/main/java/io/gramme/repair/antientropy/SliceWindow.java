package io.gramme.repair.antientropy;

import io.gramme.core.model.Key;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The remaining limits of one slice, and the records that the session has fetched in it.
 *
 * @param keys number of keys that the session can still start
 * @param bytes number of bytes that it can still move
 * @param firstReplies the records of keys that only one side has returned
 * @param large started keys whose records exceed a slice, and wait until no other is in progress
 */
record SliceWindow(int keys, long bytes, Map<Key, KeyRead> firstReplies, List<Key> large) {

  boolean hasRoom() {
    return keys > 0 && bytes > 0 && large.isEmpty();
  }

  SliceWindow withKeyStarted() {
    return new SliceWindow(keys - 1, bytes, firstReplies, large);
  }

  SliceWindow with(Key key, KeyRead firstReply) {
    Map<Key, KeyRead> replies = new HashMap<>(firstReplies);
    replies.put(key, firstReply);
    return new SliceWindow(keys, bytes, replies, large);
  }

  SliceWindow without(Key key, long movedBytes) {
    Map<Key, KeyRead> replies = new HashMap<>(firstReplies);
    replies.remove(key);
    return new SliceWindow(keys, bytes - movedBytes, replies, large);
  }

  SliceWindow withLarge(Key key) {
    List<Key> more = new ArrayList<>(large);
    more.add(key);
    return new SliceWindow(keys, bytes, firstReplies, more).without(key, 0);
  }

  SliceWindow withoutFirstLarge() {
    return new SliceWindow(keys, bytes, firstReplies, large.subList(1, large.size()));
  }
}
