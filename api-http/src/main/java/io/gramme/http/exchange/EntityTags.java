package io.gramme.http.exchange;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The entity tags in an {@code If-Match} or {@code If-None-Match} header (RFC 9110, section 8.8.3).
 *
 * @param isAny whether the header contains a star, which matches every tag
 * @param tags the tags in the order of the header
 * @param isReadable whether the header is a star or a valid list of tags
 */
public record EntityTags(boolean isAny, List<EntityTag> tags, boolean isReadable) {

  /**
   * One entity tag.
   *
   * @param text the tag without its quotes
   * @param isWeak whether the client wrote {@code W/} before the tag
   */
  public record EntityTag(String text, boolean isWeak) {}

  public EntityTags {
    tags = List.copyOf(tags);
  }

  /** Parses the header. A tag may contain commas and spaces. Entries without quotes are skipped. */
  public static EntityTags parse(String header) {
    List<EntityTag> tags = new ArrayList<>(2);
    boolean isAny = false;
    boolean isReadable = true;
    int at = 0;
    while (at < header.length()) {
      char c = header.charAt(at);
      boolean isWeak = header.startsWith("W/\"", at);
      int start = isWeak ? at + 2 : at;
      int end = header.charAt(start) == '"' ? header.indexOf('"', start + 1) : -1;
      if (c == ',' || c == ' ' || c == '\t') {
        at++;
      } else if (end > 0) {
        tags.add(new EntityTag(header.substring(start + 1, end), isWeak));
        at = end + 1;
      } else {
        int comma = header.indexOf(',', at);
        int next = comma < 0 ? header.length() : comma;
        if (header.substring(at, next).strip().equals("*")) isAny = true;
        else isReadable = false;
        at = next;
      }
    }
    return new EntityTags(isAny, tags, isReadable);
  }

  /** Whether the header is a star, or a valid list with at least one tag. */
  public boolean isValid() {
    return isReadable && (isAny || !tags.isEmpty());
  }

  /** The first current tag that the header contains, weak or strong. For {@code If-None-Match}. */
  public Optional<String> findWeakly(List<String> current) {
    if (isAny) return current.stream().findFirst();
    return current.stream()
        .filter(text -> tags.stream().anyMatch(tag -> tag.text().equals(text)))
        .findFirst();
  }

  /** Whether the header contains a current tag in its strong form. For {@code If-Match}. */
  public boolean hasStrongly(List<String> current) {
    return isAny || tags.stream().anyMatch(tag -> !tag.isWeak() && current.contains(tag.text()));
  }
}
