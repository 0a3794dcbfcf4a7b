package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.core.model.Attributes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The index entries of one value.
 *
 * @param terms by the name of their index
 */
public record IndexEntries(SortedMap<String, List<String>> terms) {

  private static final Pattern NAME = Pattern.compile("[a-z0-9!#$%&'*+.^_`|~-]*_(bin|int)");

  /** What a node would reject, trim or split. */
  private static final Pattern UNFIT = Pattern.compile("\\p{Cc}|\\A | \\z|, |\\A\\z");

  /**
   * Parses arguments {@code NAME=TERM}.
   *
   * @throws IllegalArgumentException if one is invalid, or if a header cannot contain it unchanged
   */
  static IndexEntries parse(List<String> arguments) {
    SortedMap<String, List<String>> terms = new TreeMap<>();
    for (String argument : arguments) {
      int equals = argument.indexOf('=');
      String name = argument.substring(0, Math.max(0, equals)).toLowerCase(Locale.ROOT);
      String term = argument.substring(equals + 1);
      if (!NAME.matcher(name).matches())
        throw new IllegalArgumentException(
            "--index is NAME_bin=TERM or NAME_int=NUMBER, not " + argument);
      if (!Attributes.isTerm(name, term))
        throw new IllegalArgumentException("a term of " + name + " is an integer, not " + term);
      if (UNFIT.matcher(term).find())
        throw new IllegalArgumentException(
            "a header of HTTP cannot contain the term '"
                + term
                + "': it is empty, or has a control"
                + " character, a space at an end, or a space after a comma");
      terms.computeIfAbsent(name, none -> new ArrayList<>()).add(term);
    }
    return new IndexEntries(terms);
  }

  /** The entries of a value or a sibling. Its headers have one char per byte. */
  public static IndexEntries of(ObjectResponse value) {
    SortedMap<String, List<String>> terms = new TreeMap<>();
    value
        .headers()
        .forEach((header, bytes) -> {
          if (!header.startsWith(Attributes.INDEX)) return;
          String name = header.substring(Attributes.INDEX.length());
          String text =
              new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
          terms.put(name, Attributes.terms(name, text));
        });
    return new IndexEntries(terms);
  }

  ObjectRequest addedTo(ObjectRequest request) {
    ObjectRequest with = request;
    for (String name : terms.keySet())
      with = with.with(Attributes.INDEX + name, String.join(", ", terms.get(name)));
    return with;
  }

  /** A list of terms for each name. */
  public ObjectNode tree() {
    ObjectNode tree = NodeSession.document();
    terms.forEach((name, texts) -> {
      ArrayNode list = tree.putArray(name);
      texts.forEach(list::add);
    });
    return tree;
  }
}
