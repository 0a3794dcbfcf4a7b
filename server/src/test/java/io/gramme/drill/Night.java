package io.gramme.drill;

import java.util.List;
import java.util.Map;

/**
 * A moment at which backups were made.
 *
 * @param number grows with the time
 * @param content the model of the ring then
 * @param login the user of its clients then
 * @param members all members, also those without a backup
 */
record Night(
    int number,
    Night.Form form,
    History history,
    Model content,
    Login login,
    List<String> members,
    Map<Key, List<String>> preferences) {

  enum Form {
    COMPLETE_RUN,
    FAILED_RUN,
    ONE_BY_ONE,
    ONE_MEMBER
  }

  static Night of(int number, Form form, Ring ring) {
    List<String> members = List.copyOf(ring.members.keySet());
    return new Night(
        number,
        form,
        ring.history,
        ring.model.copy(),
        ring.login,
        members,
        Map.copyOf(ring.preferences));
  }

  boolean isComplete() {
    return form == Form.COMPLETE_RUN || form == Form.ONE_BY_ONE;
  }
}
