package io.gramme.documents.overview;

import java.util.List;

/** The transfers to a member. */
public record IncomingMoves(boolean isPaused, List<Move> moves) {

  public IncomingMoves {
    moves = List.copyOf(moves);
  }
}
