package io.gramme.core.datatypes;

import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import java.util.Arrays;
import java.util.Optional;

/**
 * A field of a map. {@code a_counter} and {@code a_set} are different fields.
 *
 * @param text name and type, such as {@code first_name_register}
 * @param type data type of the field
 */
public record Field(Blob text, DataType type) implements Comparable<Field> {

  /** The field with a name of any bytes. */
  public static Field of(Blob name, DataType type) {
    byte[] suffix = Blob.utf8("_" + type.text()).bytes();
    byte[] text = Arrays.copyOf(name.bytes(), name.size() + suffix.length);
    System.arraycopy(suffix, 0, text, name.size(), suffix.length);
    return new Field(Blob.wrap(text), type);
  }

  /** Parses a name that ends with an underscore and a type. */
  public static Optional<Field> parse(Blob text) {
    String full = text.text();
    return DataType.parse(full.substring(full.lastIndexOf('_') + 1))
        .filter(type -> full.contains("_") && type.isForFields())
        .map(type -> new Field(text, type));
  }

  /** The name without the type. */
  public Blob name() {
    return Blob.wrap(Arrays.copyOf(text.bytes(), text.size() - type.text().length() - 1));
  }

  @Override
  public int compareTo(Field other) {
    return text.compareTo(other.text);
  }
}
