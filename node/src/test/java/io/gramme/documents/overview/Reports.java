package io.gramme.documents.overview;

import io.gramme.documents.Documents;
import java.util.Map;

/** Reads reports that have only some fields, as those of other versions do. */
public final class Reports {

  private Reports() {}

  /** The report in a JSON object. */
  public static MemberReport of(Map<String, ?> fields) {
    return Documents.read(Documents.tree(fields), MemberReport.class);
  }
}
