package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.hc.core5.http.HttpStatus;

/**
 * What a key has beside its values, and loses by a write that does not repeat it.
 *
 * @param entries the index entries of all siblings, as {@code NAME=TERM}
 * @param contentTypes those of all siblings, without parameters
 * @param isExpiring whether all siblings expire
 */
record ValueTraits(List<String> entries, Set<String> contentTypes, boolean isExpiring) {

  /** Reads them; empty if the key has no value, or if the read fails. */
  static Optional<ValueTraits> read(AdvisoryReads reads, ObjectPath key) {
    return reads
        .send(ObjectRequest.of("HEAD", key.keyPath()))
        .flatMap(head -> hasSiblings(head) ? reads.send(siblings(key)) : Optional.of(head))
        .filter(response -> response.isDone() || hasSiblings(response))
        .map(response -> of(KeyContents.of(response)));
  }

  private static boolean hasSiblings(ObjectResponse response) {
    return response.status() == HttpStatus.SC_MULTIPLE_CHOICES;
  }

  /** The headers of siblings are in the body. */
  private static ObjectRequest siblings(ObjectPath key) {
    return ObjectRequest.of("GET", key.keyPath()).with("Accept", KeyCommands.SIBLINGS_AS_PARTS);
  }

  private static ValueTraits of(KeyContents contents) {
    Set<String> types = new TreeSet<>();
    boolean isExpiring = true;
    for (JsonNode sibling : contents.tree().path("siblings")) {
      if (sibling.has("deleted")) continue;
      types.add(mediaType(sibling.path("content_type").asText()));
      isExpiring &= sibling.has("expires_in");
    }
    return new ValueTraits(contents.entries(), types, isExpiring && !types.isEmpty());
  }

  private static String mediaType(String contentType) {
    return contentType.replaceFirst(";.*", "").strip().toLowerCase(Locale.ROOT);
  }
}
