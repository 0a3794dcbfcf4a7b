package io.gramme.http.object;

import io.gramme.api.text.Tag;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.http.exchange.GzipEncoding;
import io.gramme.http.exchange.HttpDate;
import java.util.ArrayList;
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
    return new Tag(tag().text() + form.suffix);
  }

  private Tag tag() {
    return siblings.size() == 1 ? Tag.of(siblings.versions().get(0).dot()) : Tag.of(context.seen());
  }

  /** The tags of all forms. A conditional write can refer to any of them. */
  List<String> tags() {
    List<String> tags = new ArrayList<>();
    for (Form form : Form.values()) {
      String tag = tag(form).text();
      tags.add(tag);
      tags.add(GzipEncoding.gzipTagOf(tag));
    }
    return tags;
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
