package io.gramme.http.bucket;

import io.gramme.api.datatypes.DataTypeDocument;
import io.gramme.api.keys.RefusalText;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Excerpt;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.SiblingsDocument;
import io.gramme.request.coordination.ReadOutcome.Found;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.feed.Feeds;
import io.gramme.service.feed.Feeds.Change;
import io.gramme.service.feed.Feeds.Page;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The responses of the change feed of a bucket.
 *
 * @param properties the properties of the bucket
 * @param isEncoded whether keys are percent-encoded, as in lists
 * @param nowMillis the clock for the expiry of values
 */
record FeedResponse(
    BucketPath path, BucketProperties properties, boolean isEncoded, LongSupplier nowMillis) {

  private static final String NO_FEED =
      "the bucket has no change feed; set its property gramme_changes to true\n";

  Response of(Feeds.Outcome outcome) {
    if (outcome instanceof Page page) return Response.json(200, document(page));
    if (outcome instanceof Feeds.InvalidCursor invalid)
      return Response.text(400, invalid.why() + "\n");
    if (outcome instanceof Feeds.NoFeed) return Response.text(409, NO_FEED);
    if (outcome instanceof Feeds.Gone gone) return Response.text(410, gone.why() + "\n");
    if (outcome instanceof Feeds.Unreadable unreadable) return response(unreadable);
    return Response.overloaded(sentence(((Feeds.Refused) outcome).why()));
  }

  /** Always 503, also where a GET of the key has another status: the cursor stays valid. */
  private static Response response(Feeds.Unreadable unreadable) {
    return Response.overloaded(
        "the feed cannot continue before the key "
            + new Excerpt(ListingResource.encoded(unreadable.key()))
            + " is readable ("
            + sentence(unreadable.why())
            + "); retry with the same cursor");
  }

  private static String sentence(Refusal why) {
    return new RefusalText(why).ofRead();
  }

  private Map<String, Object> document(Page page) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("changes", page.changes().stream().map(this::shown).toList());
    document.put("cursor", page.cursor().text());
    document.put("complete", page.isComplete());
    return document;
  }

  private Map<String, Object> shown(Change change) {
    Map<String, Object> shown = new LinkedHashMap<>();
    shown.put("key", isEncoded ? ListingResource.encoded(change.key()) : change.key().text());
    shown.put("deleted", change.isDeleted());
    change.found().ifPresent(found -> shown.put("context", found.context().encoded()));
    if (change.isDeleted()) shown.put("siblings", List.of());
    else shown.putAll(content(change.found().orElseThrow()));
    return shown;
  }

  private Map<String, Object> content(Found found) {
    Optional<DataType> dataType = properties.dataType();
    if (dataType.isEmpty()) return siblings(found);
    DataValue value = DataValue.of(dataType.get(), found.siblings().state().root());
    return new DataTypeDocument(dataType.get(), value).tree();
  }

  private Map<String, Object> siblings(Found found) {
    SiblingsDocument document =
        new SiblingsDocument(path, found.siblings(), found.context(), nowMillis.getAsLong());
    return properties.isConsistent() ? document.treeWithRevision() : document.tree();
  }
}
