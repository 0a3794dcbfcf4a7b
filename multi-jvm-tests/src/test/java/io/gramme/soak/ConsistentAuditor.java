package io.gramme.soak;

import io.gramme.soak.history.Condition;
import io.gramme.soak.history.Entry.ConsistentAudit;
import io.gramme.soak.history.Entry.ConsistentWrite;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Proposal;
import io.gramme.soak.history.Version;
import java.util.List;
import java.util.Optional;

/**
 * Reads consistent keys at each member of a healed ring, and writes them. These requests are part
 * of a key's history, so the checker judges them like all others.
 */
record ConsistentAuditor(Nodes nodes, List<Integer> members, HistoryFile history) {

  /** Appends an audit of each key. */
  void audit(List<ConsistentKey> keys) throws InterruptedException {
    Deadline deadline = Deadline.after(Deadline.TIMEOUT);
    for (int i = 0; i < keys.size(); i++) {
      ConsistentKey key = keys.get(i);
      long beginMicros = history.nowMicros();
      while (!isServed(key, members.get(i % members.size())) && !deadline.hasPassed())
        Thread.sleep(Deadline.POLL_MILLIS);
      history.append(new ConsistentAudit(key.key(), history.since(beginMicros), members));
    }
  }

  /** A key without a value is deleted again, so that a later audit meets a reaped tombstone. */
  private boolean isServed(ConsistentKey key, int writer) throws InterruptedException {
    Version found = Version.NONE;
    for (int member : members) {
      Optional<ConsistentReading> reading = client(member).read(key.key());
      if (reading.isEmpty()) return false;
      found = reading.get().version();
    }
    ConsistentWrite put = write(writer, key, Proposal.put(key.nextValue(), unchanged(found)));
    if (put.hasSucceeded() && !found.hasValue())
      write(writer, key, Proposal.delete(unchanged(put.version())));
    return put.hasSucceeded();
  }

  private ConsistentWrite write(int node, ConsistentKey key, Proposal proposal)
      throws InterruptedException {
    return client(node).write(key.key(), proposal, "", ConsistentClient.TIMEOUT_MILLIS);
  }

  private ConsistentClient client(int node) {
    return new ConsistentClient(nodes, node, history);
  }

  private static Condition unchanged(Version version) {
    return Condition.unchanged(Condition.Header.TAG, version);
  }
}
