package io.gramme.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that each reference to the manual names a file and a heading that exist. */
class DocumentedLinksTest {

  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  /** Its files are at the root of the tarball, beside {@code docs} and {@code conf}. */
  private static final Path DISTRIBUTION = ROOT.resolve("packaging/distribution");

  private static final Set<String> GENERATED = Set.of(".git", "target", "node_modules");
  private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)]+)\\)");
  private static final Pattern MENTION = Pattern.compile("\\b(docs/[\\w/-]+\\.md(?:#[\\w-]+)?)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
  private static final List<Path> FILES = filesBelow(ROOT).toList();

  @Test
  void linksOfAllPagesHaveATarget() {
    List<String> broken = new ArrayList<>();
    List<Path> pages = FILES.stream().filter(file -> file.toString().endsWith(".md")).toList();
    for (Path page : pages)
      for (String link : found(LINK, page))
        if (!exists(page.getParent(), link.startsWith("#") ? page.getFileName() + link : link)
            && !(page.startsWith(DISTRIBUTION) && exists(ROOT, link)))
          broken.add(ROOT.relativize(page) + ": " + link);
    assertThat(pages).contains(ROOT.resolve("README.md"), ROOT.resolve("docs/reference/http.md"));
    assertThat(broken).isEmpty();
  }

  @Test
  void pagesThatCodeAndSettingsNameExist() {
    List<String> mentions = FILES.stream().flatMap(file -> found(MENTION, file).stream()).toList();
    assertThat(mentions)
        .contains("docs/operate/monitor.md#grammeslow")
        .filteredOn(mention -> !exists(ROOT, mention))
        .isEmpty();
  }

  private static boolean exists(Path folder, String link) {
    String[] parts = link.split("#", 2);
    Path target = folder.resolve(parts[0]);
    return Files.exists(target)
        && (parts.length == 1
            || found(HEADING, target).stream().anyMatch(each -> anchor(each).equals(parts[1])));
  }

  private static String anchor(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
  }

  /** The first group of each match. Links are ASCII, and this charset accepts binary files too. */
  private static List<String> found(Pattern pattern, Path file) {
    try {
      String text = Files.readString(file, ISO_8859_1);
      return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<Path> filesBelow(Path path) {
    if (!Files.isDirectory(path)) return Stream.of(path).filter(Files::isRegularFile);
    try (Stream<Path> entries = Files.list(path)) {
      return entries.filter(DocumentedLinksTest::isSource).toList().stream()
          .flatMap(DocumentedLinksTest::filesBelow);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isSource(Path path) {
    return !path.equals(ROOT.resolve("data")) && !GENERATED.contains(path.getFileName().toString());
  }
}
