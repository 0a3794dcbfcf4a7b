package io.gramme.http.bucket;

import io.gramme.api.keys.RefusalText;
import io.gramme.core.model.Excerpt;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.KeyDocument;
import io.gramme.http.object.RefusalResponse;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.feed.Feeds;
import io.gramme.service.feed.Feeds.Change;
import io.gramme.service.feed.Feeds.Page;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The responses of the change feed of a bucket. */
record FeedResponse(KeyDocument keys) {

  private static final String NO_FEED =
      "the bucket has no change feed; set its property gramme_changes to true\n";

  Response of(Feeds.Outcome outcome) {
    if (outcome instanceof Page page) return Response.json(200, document(page));
    if (outcome instanceof Feeds.InvalidCursor invalid)
      return Response.text(400, invalid.why() + "\n");
    if (outcome instanceof Feeds.NoFeed) return Response.text(409, NO_FEED);
    if (outcome instanceof Feeds.Gone gone) return Response.text(410, gone.why() + "\n");
    if (outcome instanceof Feeds.Unreadable unreadable) return response(unreadable);
    Refusal why = ((Feeds.Refused) outcome).why();
    return Response.unavailable(new RefusalResponse(why).reason(), sentence(why));
  }

  /** Always 503, also where a GET of the key has another status: the cursor stays valid. */
  private static Response response(Feeds.Unreadable unreadable) {
    return Response.unavailable(
        ErrorReason.NO_QUORUM,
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
    Map<String, Object> shown = keys.begin(change.key());
    shown.put("deleted", change.isDeleted());
    change.found().ifPresent(found -> shown.put("context", found.context().encoded()));
    if (change.isDeleted()) shown.put("siblings", List.of());
    else shown.putAll(keys.content(change.found().orElseThrow()));
    return shown;
  }
}
