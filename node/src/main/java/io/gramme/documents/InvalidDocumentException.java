package io.gramme.documents;

import com.fasterxml.jackson.databind.JsonMappingException;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.Collectors;

/** JSON is not the document of its route. The message repeats no values. */
public final class InvalidDocumentException extends IllegalArgumentException {

  private static final long serialVersionUID = 1;
  private static final String INVALID = "the JSON is not the expected document";

  InvalidDocumentException() {
    super(INVALID);
  }

  InvalidDocumentException(IOException cause) {
    super(INVALID + field(cause), cause);
  }

  private static String field(IOException cause) {
    if (!(cause instanceof JsonMappingException mapping) || mapping.getPath().isEmpty()) return "";
    return mapping.getPath().stream()
        .map(JsonMappingException.Reference::getFieldName)
        .filter(Objects::nonNull)
        .collect(Collectors.joining(".", ": the field \"", "\" is invalid"));
  }
}
