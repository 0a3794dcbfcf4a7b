package io.gramme.http.page;

import io.gramme.core.model.Blob;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Route;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The page for operators at {@code /ui}, with its scripts and styles. Thread-safe. */
public final class OperatorsPage {

  /** The path of the page. Its files are below it. */
  public static final String PATH = "/ui";

  private static final String DOCUMENT = "index.html";

  /** The names that a file of the page can have. Other resources of this package have others. */
  private static final Pattern FILE = Pattern.compile("[a-z]+\\.([a-z]+)");

  /** The only library of the page. */
  private static final String PREACT = "vendor/preact.mjs";

  private static final Pattern VERSION = Pattern.compile("(?m)^version=(\\S+)");

  private static final String SCRIPT = "text/javascript; charset=utf-8";
  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", SCRIPT,
          "svg", "image/svg+xml");

  /** The browser runs only the files of this page, and no other site can show it in a frame. */
  private static final List<Header> HEADERS =
      List.of(
          new Header(
              "Content-Security-Policy",
              "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"),
          new Header("X-Content-Type-Options", "nosniff"),
          // The node rejects a Referer that a proxy has made differ from the Host.
          new Header("Referrer-Policy", "no-referrer"),
          new Header("Cache-Control", "no-cache"));

  private final Map<String, Response> files = new ConcurrentHashMap<>();

  /** The response to a request for the page or for one of its files. */
  public DeferredResponse deferred(Request request) {
    return DeferredResponse.now(response(request));
  }

  private Response response(Request request) {
    String below = ((Route.Named) request.route()).path().substring(PATH.length());
    String name = below.isEmpty() ? "" : below.substring(1);
    if (name.equals(PageUser.NAME)) return PageUser.of(request.client());
    if (!name.isEmpty()) return file(name).orElseGet(Response::noSuchResource);
    // The relative addresses in the page need a path without a slash at its end.
    return request.target().endsWithSlash()
        ? Response.text(308, "the web console is at " + PATH + "\n").with("Location", ".." + PATH)
        : file(DOCUMENT).orElseThrow();
  }

  /** Reads each file once. Names without a file are not stored. */
  private Optional<Response> file(String name) {
    Optional<Response> file = Optional.ofNullable(files.get(name)).or(() -> read(name));
    file.ifPresent(response -> files.putIfAbsent(name, response));
    return file;
  }

  private static Optional<Response> read(String name) {
    if (name.equals(PREACT))
      return preactInWebJar()
          .flatMap(OperatorsPage::bytes)
          .map(bytes -> new Response(200, SCRIPT, HEADERS, bytes));
    Matcher file = FILE.matcher(name);
    if (!file.matches() || !TYPES.containsKey(file.group(1))) return Optional.empty();
    String type = TYPES.get(file.group(1));
    return bytes(name).map(bytes -> new Response(200, type, HEADERS, bytes));
  }

  /** The paths in a WebJar contain its version. */
  private static Optional<String> preactInWebJar() {
    return bytes("/META-INF/maven/org.webjars.npm/preact/pom.properties")
        .flatMap(properties -> VERSION.matcher(properties.text()).results().findFirst())
        .map(version ->
            "/META-INF/resources/webjars/preact/" + version.group(1) + "/dist/preact.mjs");
  }

  private static Optional<Blob> bytes(String name) {
    try (InputStream in = OperatorsPage.class.getResourceAsStream(name)) {
      return in == null ? Optional.empty() : Optional.of(Blob.wrap(in.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException("a file that is part of the program", e);
    }
  }
}
