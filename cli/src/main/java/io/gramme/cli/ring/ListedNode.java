package io.gramme.cli.ring;

import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeSelf;
import java.util.Optional;

/**
 * A node that should be a member.
 *
 * @param self empty if the node is silent, or does not know yet whether it has a ring
 * @param silence the reason for that
 * @param mayExist false if the name of its host does not exist
 */
record ListedNode(String address, Optional<NodeSelf> self, String silence, boolean mayExist) {

  boolean isSilent() {
    return self.isEmpty();
  }

  /** 0 without a ring. */
  long epoch() {
    return self.flatMap(NodeSelf::ringEpoch).orElse(0L);
  }

  boolean lacksRing() {
    return !isSilent() && epoch() == 0;
  }

  /** Whether it participates in its ring, as far as it knows. */
  boolean participates() {
    return self.filter(it -> it.membership().equals("member")).isPresent();
  }

  /** Only its address identifies a silent node. */
  boolean is(MemberStatus member) {
    return self.map(it -> it.id().equals(member.id())).orElse(address.equals(member.http()));
  }
}
