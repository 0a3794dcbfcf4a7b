package io.gramme.http.bucket;

import io.gramme.core.codec.BucketLine;
import io.gramme.core.model.Blob;
import io.gramme.service.listing.Listing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A page of {@link Listing.SmallBuckets} as a document with whole buckets. */
record SmallBucketsPage(Listing.Page page) {

  Map<String, Object> document() {
    Map<String, List<String>> keys = new LinkedHashMap<>();
    List<String> deletes = new ArrayList<>();
    List<String> large = new ArrayList<>();
    String last = "";
    for (Blob name : page.names()) {
      BucketLine line = BucketLine.fromBytes(name);
      last = ListingResource.encoded(line.bucket());
      if (line.kind() == BucketLine.Kind.KEY)
        keys.computeIfAbsent(last, any -> new ArrayList<>())
            .add(ListingResource.encoded(line.key()));
      else (line.kind() == BucketLine.Kind.DELETES ? deletes : large).add(last);
    }
    // The page can end inside its last bucket.
    if (!page.isEnd()) large.add(last);
    large.forEach(keys::remove);
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("keys", keys);
    document.put("deletes", deletes);
    document.put("large", large);
    if (!page.isEnd()) document.put("last", last);
    return document;
  }
}
