package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;

/**
 * The dots that one vnode creates for one key: its writer id and the last counter.
 *
 * <p>A sequence is valid only in the incarnation of the store that created it. A store that may
 * have lost data starts a new incarnation, so that a lost counter is never used again.
 *
 * <p>The sequence of a vote has the reserved writer id of {@link Ballots}, the ballot as its
 * counter, and the id of the continuity permit in place of an incarnation.
 *
 * @param incarnation incarnation of the store that created the writer id
 * @param writerId 64 random bits
 * @param counter counter of the last dot; 0 if there is none
 */
public record DotSequence(long incarnation, long writerId, long counter) {

  /** The sequence of a vnode that has not coordinated a write to the key. */
  public static final DotSequence NONE = new DotSequence(0, 0, 0);

  static DotSequence ofVote(long permit, long ballot) {
    return new DotSequence(permit, Ballots.BALLOT, ballot);
  }

  public boolean isVote() {
    return writerId == Ballots.BALLOT;
  }

  Dot nextDot() {
    return new Dot(writerId, counter + 1);
  }

  void writeTo(ByteWriter out) {
    out.writeLong(incarnation).writeLong(writerId).writeVarLong(counter);
  }

  static DotSequence readFrom(ByteReader in) {
    return new DotSequence(in.readLong(), in.readLong(), in.readVarLong());
  }
}
