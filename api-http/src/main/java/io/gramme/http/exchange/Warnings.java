package io.gramme.http.exchange;

import java.util.List;
import java.util.StringJoiner;

/**
 * The parts of a successful request that have no effect.
 *
 * @param sentences one for each part
 */
public record Warnings(List<String> sentences) {

  private static final String HEADER = "X-Gramme-Warning";
  private static final String SEPARATOR = " | ";

  /** By default, nginx accepts 4 KiB for all headers of a response. */
  private static final int MAX_HEADER_BYTES = 3_000;

  /** The response with a header for the warnings. An error gets none: nothing had an effect. */
  public Response addedTo(Response response) {
    if (sentences.isEmpty() || response.isProblem()) return response;
    Warnings ascii = new Warnings(sentences.stream().map(Warnings::ascii).toList());
    return response.with(HEADER, ascii.text(MAX_HEADER_BYTES));
  }

  /** As many sentences as fit, then the number of the others. */
  public String text(int maxCharacters) {
    StringJoiner text = new StringJoiner(SEPARATOR);
    for (int i = 0; i < sentences.size(); i++) {
      if (text.length() + sentences.get(i).length() > maxCharacters)
        return text.add(sentences.size() - i + " more have no effect").toString();
      text.add(sentences.get(i));
    }
    return text.toString();
  }

  /** Clients decode headers in different ways. A name must also not contain the separator. */
  private static String ascii(String sentence) {
    StringBuilder text = new StringBuilder();
    for (char c : sentence.toCharArray()) {
      if (c <= '~' && c != '|') text.append(c);
      else text.append("\\u%04x".formatted((int) c));
    }
    return text.toString();
  }
}
