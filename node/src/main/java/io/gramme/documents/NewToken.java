package io.gramme.documents;

/**
 * {@code POST /admin/security/token}: a token with which other nodes fetch the ring key.
 *
 * @param expires a time in the form of ISO 8601
 * @param members the number of members of the node's ring; 0 without one
 * @param isNewKey whether the node has created its key at its start, and no peer has it yet
 */
public record NewToken(String token, String expires, int members, boolean isNewKey) {

  /** Keeps the token out of logs. */
  @Override
  public String toString() {
    return "NewToken";
  }
}
