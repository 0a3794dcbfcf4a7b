package io.gramme.http.object;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Tag;
import io.gramme.http.exchange.GzipEncoding;
import io.gramme.http.exchange.HttpDate;
import java.util.List;

/**
 * The entity tags and the modification date of a key (RFC 9110, section 8.8).
 *
 * @param siblings the versions, at least one
 * @param context the context that covers all versions
 * @param nowMillis the time since 1970
 */
record ShownState(Siblings siblings, Context context, long nowMillis) {

  /**
   * A form in which clients receive siblings. The forms have different bytes, and therefore
   * different tags.
   */
  enum Form {
    LIST(""),
    MULTIPART("-multipart"),
    JSON("-json");

    private final String suffix;

    Form(String suffix) {
      this.suffix = suffix;
    }
  }

  /** The tag of a form. */
  Tag tag(Form form) {
    return new Tag(Tag.of(siblings, context).text() + form.suffix);
  }

  /** The tag of the key in that of any form. A conditional write can refer to each of them. */
  static Tag withoutForm(String sent) {
    String plain = GzipEncoding.plainTagOf(sent);
    for (Form form : List.of(Form.MULTIPART, Form.JSON))
      if (plain.endsWith(form.suffix))
        return new Tag(plain.substring(0, plain.length() - form.suffix.length()));
    return new Tag(plain);
  }

  /** The date of the last modification. */
  HttpDate modified() {
    return modified(siblings.latestTime().millis(), nowMillis);
  }

  /**
   * The modification date of a version. It is never later than the response (RFC 9110, section
   * 8.8.2.1), although the clock of the node that created the version can be ahead of this one.
   */
  static HttpDate modified(long millis, long nowMillis) {
    return HttpDate.ofMillis(Math.min(millis, nowMillis));
  }
}
