package io.gramme.api.text;

import io.gramme.core.model.EditDistance;
import io.gramme.core.model.Excerpt;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A part of a request that would have no effect.
 *
 * @param kind such as "parameter"
 * @param name the name that the client has sent
 * @param known the names of this kind that the request can have
 */
public record UnknownPart(String kind, String name, Collection<String> known) {

  /** A similar name differs in at most one of this many letters. */
  private static final int LETTERS_PER_MISTAKE = 2;

  /** The first field of a JSON object that is not known. */
  public static Optional<UnknownPart> fieldIn(Collection<String> names, Collection<String> known) {
    return names.stream()
        .filter(name -> !known.contains(name))
        .findFirst()
        .map(name -> new UnknownPart("field", name, known));
  }

  /** The refusal, with the nearest known name or else with all of them. */
  public String sentence() {
    return sentence(nearest().map(it -> "the nearest " + kind + " is " + it).orElseGet(this::all));
  }

  /** The refusal with some advice. */
  public String sentence(String advice) {
    return "the " + kind + " " + new Excerpt(name) + " has no effect here; " + advice;
  }

  /** The name without case, separators and the prefix of a header. */
  public String letters() {
    return letters(name);
  }

  private String all() {
    return known.isEmpty()
        ? "this request has no " + kind + "s"
        : "this request has " + String.join(", ", new TreeSet<>(known));
  }

  private Optional<String> nearest() {
    return known.stream()
        .filter(it -> isSimilar(lettersBeside(it), letters(it)))
        .min(
            Comparator.<String>comparingInt(
                    it -> EditDistance.between(lettersBeside(it), letters(it)))
                .thenComparing(Comparator.naturalOrder()));
  }

  /** A known name that ends with a hyphen is a prefix, so the last word does not count. */
  private String lettersBeside(String real) {
    return real.endsWith("-")
        ? letters(name.replaceFirst("(?i)^(x-riak-[^-]+)-.*", "$1"))
        : letters();
  }

  /** The first check bounds the work for a long name. */
  private static boolean isSimilar(String typed, String real) {
    return typed.length() <= LETTERS_PER_MISTAKE * real.length()
        && EditDistance.between(typed, real) * LETTERS_PER_MISTAKE
            <= Math.max(typed.length(), real.length());
  }

  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("^x-(gramme|riak)-|[-_]", "");
  }
}
