package io.gramme.repair.reaping;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import java.util.HashSet;
import java.util.Set;

/**
 * The protocol that raises the {@link ReapMark} of all members. It asks every member for its mark.
 * Then all members store a higher mark, and finally the fact that all have stored it. Each step
 * begins when all members have completed the previous one.
 *
 * @param asked the mark that the members store now
 * @param outstanding members that have not stored it
 * @param highest largest number of all marks so far, or the time of the beginning if that is larger
 */
record MarkRound(Set<NodeId> members, ReapMark asked, Set<NodeId> outstanding, long highest) {

  static MarkRound begin(Set<NodeId> members, long nowMillis) {
    return new MarkRound(members, ReapMark.NEW, members, nowMillis);
  }

  /** A member now has this mark. A reply to an earlier step has a lower one, and has no effect. */
  MarkRound onMarked(NodeId from, ReapMark mark) {
    if (!outstanding.contains(from) || !mark.merge(asked).equals(mark)) return this;
    Set<NodeId> left = new HashSet<>(outstanding);
    left.remove(from);
    long most = Math.max(highest, mark.stored());
    if (!left.isEmpty() || asked.agreed() > 0)
      return new MarkRound(members, asked, Set.copyOf(left), most);
    ReapMark next =
        asked.stored() == 0
            ? new ReapMark(most + 1, 0)
            : new ReapMark(asked.stored(), asked.stored());
    return new MarkRound(members, next, members, most);
  }

  /** Whether every disk from before the beginning of this round now counts as outdated. */
  boolean isAgreed() {
    return outstanding.isEmpty();
  }
}
