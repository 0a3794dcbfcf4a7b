package io.gramme.cli.setup;

import com.google.common.net.UrlEscapers;
import io.gramme.cluster.access.GrantScope;
import io.gramme.core.model.Excerpt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A named value in a set-up file. Its methods throw an {@link IllegalArgumentException} with its
 * line if the value has another form. None prints the value, which can be a misplaced secret.
 *
 * @param path the names of the objects around it, and its own
 * @param value a JSON value, which can be null
 */
record Field(SetUpText source, List<String> path, Object value) {

  String name() {
    return path.get(path.size() - 1);
  }

  /** A sentence with the line of this field. */
  String at(String sentence) {
    return source.at(path, sentence);
  }

  IllegalArgumentException invalid(String sentence) {
    return new IllegalArgumentException(at(sentence));
  }

  /** The fields of this object, in the order of their names. */
  List<Field> fields() {
    if (!(value instanceof Map<?, ?> object)) throw needs("fields in braces, or {}");
    List<Field> fields = new ArrayList<>();
    object.forEach((name, inner) ->
        fields.add(
            new Field(
                source, Stream.concat(path.stream(), Stream.of(name.toString())).toList(), inner)));
    fields.sort(Comparator.comparing(Field::name));
    return fields;
  }

  Optional<Field> field(String name) {
    return fields().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** The fields of an inner object; none if it is absent. */
  List<Field> fieldsOf(String name) {
    return field(name).map(Field::fields).orElse(List.of());
  }

  void requireOnly(List<String> names) {
    for (Field each : fields())
      if (!names.contains(each.name()))
        throw each.invalid(
            "there is no field %s here, only %s"
                .formatted(new Excerpt(each.name()), String.join(", ", names)));
  }

  String text() {
    if (value instanceof String text && !text.isEmpty()) return text;
    throw needs("a text");
  }

  /**
   * @param example a valid list
   */
  List<String> texts(String example) {
    if (value instanceof List<?> list && list.stream().allMatch(String.class::isInstance))
      return list.stream().map(String.class::cast).toList();
    throw needs("a list of texts, such as " + example);
  }

  /** The name as the scope of a grant; empty if it is none. */
  Optional<GrantScope> nameAsScope() {
    // In a path it is a space, which few readers of a file expect.
    if (name().contains("+")) throw invalid("write %2B for a plus in a name, or %20 for a space");
    return GrantScope.parse(UrlEscapers.urlFragmentEscaper().escape(name()).replace("%25", "%"));
  }

  private IllegalArgumentException needs(String form) {
    return invalid(new Excerpt(name()) + " needs " + form);
  }
}
