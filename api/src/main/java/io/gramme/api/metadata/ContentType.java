package io.gramme.api.metadata;

import io.gramme.core.model.Blob;

/**
 * The content type of a value, with its charset apart. Clients select their decoder by the type
 * alone.
 *
 * @param type the media type with its other parameters; empty for none
 * @param charset empty for none
 */
public record ContentType(Blob type, Blob charset) {

  private static final String CHARSET = "charset=";

  /** Splits the text of a header. */
  static ContentType of(String header) {
    int from = parameterEnd(header, 0);
    while (from < header.length()) {
      int to = parameterEnd(header, from + 1);
      String parameter = header.substring(from + 1, to).trim();
      if (parameter.regionMatches(true, 0, CHARSET, 0, CHARSET.length())) {
        String type = header.substring(0, from).trim() + header.substring(to);
        String charset = parameter.substring(CHARSET.length()).replace("\"", "");
        return new ContentType(HeaderSyntax.bytes(type), HeaderSyntax.bytes(charset));
      }
      from = to;
    }
    return new ContentType(HeaderSyntax.bytes(header), Blob.EMPTY);
  }

  /** The index of the next semicolon outside quotes, or the length. */
  private static int parameterEnd(String header, int from) {
    boolean isQuoted = false;
    for (int i = from; i < header.length(); i++) {
      char c = header.charAt(i);
      if (c == ';' && !isQuoted) return i;
      if (c == '"') isQuoted = !isQuoted;
      else if (c == '\\' && isQuoted) i++;
    }
    return header.length();
  }

  /**
   * As much as a header can contain; empty if the type is no valid header. Some clients name the
   * charset in both fields, and a header has it once.
   */
  String header() {
    if (!HeaderSyntax.isTrimmedValue(type)) return "";
    String text = HeaderSyntax.text(type);
    return HeaderSyntax.isToken(charset) && of(text).charset.size() == 0
        ? text + "; " + CHARSET + HeaderSyntax.text(charset)
        : text;
  }
}
