package io.gramme.http.bucket;

import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Json;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.Listing.Page;
import io.gramme.service.listing.Listing.Subject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The names of a list in the form that a client receives.
 *
 * @param subject the listed keys or buckets
 * @param isEncoded whether names are percent-encoded, which preserves every byte; otherwise they
 *     are UTF-8
 */
record ListedNames(Subject subject, boolean isEncoded) {

  /** The name of the list in parameters and documents. */
  String name() {
    return subject instanceof Listing.Keys ? "keys" : "buckets";
  }

  List<String> shown(List<Blob> names) {
    return names.stream().map(it -> isEncoded ? ListingResource.encoded(it) : it.text()).toList();
  }

  /** A document that contains only names. */
  Blob document(List<Blob> names) {
    return new Json(Map.of(name(), shown(names))).bytes();
  }

  /** The document for a page, with the position of the next page. */
  Map<String, Object> page(Page page) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put(name(), shown(page.names()));
    document.put("complete", page.next().isWhole());
    document.put("uncovered", page.uncovered());
    if (!page.isEnd()) document.put("continuation", page.next().text());
    return document;
  }
}
