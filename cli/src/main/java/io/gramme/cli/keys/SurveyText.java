package io.gramme.cli.keys;

import io.gramme.core.index.FieldSurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The sentences on which values a declared index finds. */
public record SurveyText(FieldSurvey survey) {

  /** The numbers of the values with and without a term, and the reasons. */
  public List<String> counts() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%d of %d values have a term in %s.".formatted(survey.withTerm(), survey.values(), name()));
    survey
        .withoutTerm()
        .forEach((why, count) -> lines.add("%d without a term: %s.".formatted(count, why.text())));
    survey
        .withSomeTerms()
        .forEach((why, count) ->
            lines.add("%d without some of their terms: %s.".formatted(count, why.text())));
    return lines;
  }

  /** A warning if the index does not fit its field. */
  public Optional<String> warning() {
    if (survey.exceedsLimits())
      return Optional.of(
          "Warning: some values exceed the limits of %s. Its queries fail, and name such a key."
              .formatted(name()));
    if (survey.missesDecimals())
      return Optional.of(
          "Warning: the field has decimal numbers, which %s %s. Declare %s_num for it."
              .formatted(
                  name(),
                  survey.index().hasNumbers()
                      ? "leaves out"
                      : "sorts as texts, so that 30 comes before 5",
                  name().substring(0, name().lastIndexOf('_'))));
    if (survey.hasUnsortedDates())
      return Optional.of(
          "Warning: %s sorts these dates as texts. For ranges, store them as 1998-06-12."
              .formatted(name()));
    return survey.values() > 0 && survey.withTerm() == 0
        ? Optional.of("Warning: %s finds no value. Check its field and its kind.".formatted(name()))
        : Optional.empty();
  }

  private String name() {
    return survey.index().bytes().text();
  }
}
