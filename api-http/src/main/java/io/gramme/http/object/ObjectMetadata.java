package io.gramme.http.object;

import io.gramme.api.keys.KeyRules;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Value.Attribute;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The metadata that a client stores with a value: user metadata, index entries, links and the
 * encoding.
 *
 * <p>Texts are stored unchanged. Names are stored in Riak's spelling, because the HTTP library can
 * return the spelling of another line with the same name.
 *
 * @param list the entries in the order of the request
 * @param problem the error text if the headers are invalid
 */
public record ObjectMetadata(List<Attribute> list, Optional<String> problem) {

  private static final String CONTENT_RANGE = "Content-Range";
  private static final String PARTIAL_WRITE =
      CONTENT_RANGE + " is not supported: a write replaces the whole value\n";

  public ObjectMetadata {
    list = List.copyOf(list);
  }

  /** Reads the headers of a request that stores a value at {@code path}. */
  public static ObjectMetadata of(Request request, BucketPath path) {
    List<Attribute> list = new ArrayList<>();
    for (Header header : request.headers()) {
      if (header.startsWith(Attributes.META)) {
        list.add(
            new Attribute(
                Attributes.META + titleCase(suffix(header, Attributes.META)), header.text()));
      } else if (header.startsWith(Attributes.INDEX)) {
        String field = suffix(header, Attributes.INDEX).toLowerCase(Locale.ROOT);
        Optional<String> problem = indexProblem(field, header.text());
        if (problem.isPresent()) return new ObjectMetadata(List.of(), problem);
        list.add(new Attribute(Attributes.INDEX + field, header.text()));
      } else if (header.isNamed(CONTENT_RANGE)) {
        return new ObjectMetadata(List.of(), Optional.of(PARTIAL_WRITE));
      } else if (header.isNamed(Attributes.ENCODING) && !header.text().isEmpty()) {
        list.add(new Attribute(Attributes.ENCODING, header.text()));
      }
    }
    Optional<Links> links = Links.parse(request.headerList(Attributes.LINK), path);
    if (links.isEmpty()) return new ObjectMetadata(List.of(), Optional.of(linkProblem(path)));
    links.get().entries().forEach(link -> list.add(new Attribute(Attributes.LINK, link)));
    return new ObjectMetadata(list, Optional.empty());
  }

  private static String suffix(Header header, String prefix) {
    return header.name().substring(prefix.length());
  }

  /** {@code favourite-colour} becomes {@code Favourite-Colour}. */
  private static String titleCase(String name) {
    StringBuilder spelled = new StringBuilder(name.toLowerCase(Locale.ROOT));
    boolean first = true;
    for (int i = 0; i < spelled.length(); i++) {
      if (first) spelled.setCharAt(i, Character.toUpperCase(spelled.charAt(i)));
      first = spelled.charAt(i) == '-';
    }
    return spelled.toString();
  }

  private static String linkProblem(BucketPath path) {
    String key = path.form() == BucketPath.Form.OLD ? "riak/BUCKET/KEY" : "buckets/BUCKET/keys/KEY";
    return "Invalid Link header. Links must be of the form\n</" + key + ">; riaktag=\"TAG\"\n";
  }

  private static Optional<String> indexProblem(String field, String text) {
    if (!Attributes.isIndexName(field)) return Optional.of(KeyRules.unknownIndexType(field) + "\n");
    if (!Attributes.hasIntegers(field)) return Optional.empty();
    for (String entry : Attributes.terms(field, text)) {
      if (!Attributes.isTerm(field, entry.strip()))
        return Optional.of(KeyRules.invalidTerm(field, entry) + "\n");
    }
    return Optional.empty();
  }
}
