package io.gramme.cli.copy.input;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.gramme.core.model.PrintableText;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The errors of the parser, without its advice, which names its own settings. */
public final class JsonErrors {

  static final String TOO_DEEP = "the JSON has more than " + InputLimits.LEVELS + " levels";

  private static final Pattern TEXT_LIMIT = Pattern.compile("^String .* allowed \\((\\d+)");

  private JsonErrors() {}

  /** The limit that valid JSON can exceed; empty for any other error. */
  public static Optional<String> excess(JsonProcessingException failure) {
    String message = failure.getOriginalMessage();
    if (failure instanceof ExcessException) return Optional.of(message);
    if (!(failure instanceof StreamConstraintsException)) return Optional.empty();
    if (message.contains("nesting")) return Optional.of(TOO_DEEP);
    Matcher text = TEXT_LIMIT.matcher(message);
    if (text.find())
      return Optional.of(
          "a text has more than " + text.group(1) + " characters" + InputLimits.MORE_MEMORY);
    return Optional.of(
        message.startsWith("Name")
            ? "a name has more than " + StreamReadConstraints.DEFAULT_MAX_NAME_LEN + " characters"
            : "a number has more than " + StreamReadConstraints.DEFAULT_MAX_NUM_LEN + " digits");
  }

  static String cause(JsonProcessingException failure) {
    return PrintableText.of(
        failure
            .getOriginalMessage()
            .replaceFirst("(?s)[:(]? *(enable `|\\(not rec|\\(for ).*", ""));
  }
}
