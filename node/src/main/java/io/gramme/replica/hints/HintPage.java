package io.gramme.replica.hints;

import java.util.List;

/**
 * A page of hints that have a reachable recipient.
 *
 * @param next the position after the last hint that was read
 */
public record HintPage(List<AddressedHint> hints, HintCursor next) {

  public HintPage {
    hints = List.copyOf(hints);
  }
}
