package io.gramme.api.text;

import java.util.List;
import java.util.StringJoiner;

/** Several sentences as one line of a limited length. */
public record WarningText(List<String> sentences) {

  private static final String SEPARATOR = " | ";

  /** As many sentences as fit, then the number of the others. */
  public String upTo(int maxCharacters) {
    StringJoiner text = new StringJoiner(SEPARATOR);
    for (int i = 0; i < sentences.size(); i++) {
      if (text.length() + sentences.get(i).length() > maxCharacters)
        return text.add("and " + (sentences.size() - i) + " more").toString();
      text.add(sentences.get(i));
    }
    return text.toString();
  }
}
