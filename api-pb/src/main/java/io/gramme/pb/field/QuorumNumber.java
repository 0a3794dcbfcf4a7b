package io.gramme.pb.field;

import io.gramme.core.quorum.Quorum;

/** The code of quorums in requests and properties: four of the highest numbers are words. */
public final class QuorumNumber {

  private static final int ONE = 0xffff_fffe;
  private static final int QUORUM = 0xffff_fffd;
  private static final int ALL = 0xffff_fffc;
  private static final int DEFAULT = 0xffff_fffb;

  private QuorumNumber() {}

  /** The quorum of an unsigned field. A number above the range of an int exceeds every N. */
  public static Quorum toQuorum(int number) {
    return switch (number) {
      case ONE -> Quorum.ONE;
      case QUORUM -> Quorum.QUORUM;
      case ALL -> Quorum.ALL;
      case DEFAULT -> Quorum.DEFAULT;
      default -> Quorum.of(number < 0 ? Integer.MAX_VALUE : number);
    };
  }

  /** The unsigned field of a quorum. */
  public static int of(Quorum quorum) {
    return switch (quorum.kind()) {
      case NUMBER -> quorum.number();
      case ONE -> ONE;
      case QUORUM -> QUORUM;
      case ALL -> ALL;
      case DEFAULT -> DEFAULT;
    };
  }
}
