package io.gramme.cli.doctor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeSession;

/**
 * The result of one check of {@code gramme doctor}.
 *
 * @param check the subject
 * @param text the good result, or the problem
 * @param repair what to do next; empty for a good result
 */
record Diagnosis(String check, String text, String repair) {

  static Diagnosis good(String check, String text) {
    return new Diagnosis(check, text, "");
  }

  /** A problem if the condition holds, else a good result. */
  static Diagnosis of(String check, String text, boolean isProblem, String repair) {
    return new Diagnosis(check, text, isProblem ? repair : "");
  }

  boolean isGood() {
    return repair.isEmpty();
  }

  ObjectNode tree() {
    ObjectNode tree = NodeSession.document("check", check, "text", text);
    tree.put("ok", isGood());
    return isGood() ? tree : tree.put("repair", repair);
  }
}
