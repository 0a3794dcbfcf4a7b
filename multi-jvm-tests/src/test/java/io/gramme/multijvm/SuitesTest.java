package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.suite.api.SelectClasses;

/** Each class of this package runs in one part of the tests. */
class SuitesTest {

  private static final List<String> SHARDS =
      List.of(between(".ci/run", "SHARDS=(", ")").split(" "));
  private static final List<String> PARTS =
      Stream.concat(SHARDS.stream(), Stream.of("cluster", "long")).toList();
  private static final Set<Class<?>> WITHOUT_NODES =
      Set.of(NamespacesTest.class, NetworkTest.class, SlowestTest.class, SuitesTest.class);

  /** A class without such a tag would start its nodes in every run. */
  @Test
  void eachClassWithNodesHasOneShardOrIsLong() {
    List<Class<?>> withNodes =
        ReflectionSupport.findAllClassesInPackage(
                getClass().getPackageName(),
                each -> !WITHOUT_NODES.contains(each),
                name -> name.matches(".*(Test|Properties)"))
            .stream()
            .filter(SuitesTest::hasTests)
            .toList();

    assertThat(withNodes)
        .filteredOn(each -> partsOf(each).size() != 1)
        .as("classes without exactly one of the tags %s", PARTS)
        .isEmpty();
    assertThat(withNodes)
        .filteredOn(each -> partsOf(each).contains("cluster"))
        .containsExactly(SoakTest.class);
  }

  /** A shard that one list lacks would run in the first tier, or never. */
  @Test
  void allListsNameTheShardsOfCi() {
    assertThat(between("pom.xml", "<test.tags.later>", "<"))
        .isEqualTo("cluster | " + String.join(" | ", SHARDS));
    assertThat(between("pom.xml", "<regex>fixed|", "|long<")).isEqualTo(String.join("|", SHARDS));
    assertThat(between(".ci/slowest", "SHARDS='", "'")).isEqualTo(String.join("|", SHARDS));
    assertThat(between("docs/develop/testing.md", "| `fixed` |", "| `long` |").lines().skip(1))
        .map(row -> row.split("`")[1])
        .isEqualTo(SHARDS);
  }

  /** The text between two delimiters in a file of the project. */
  private static String between(String file, String before, String after) {
    try {
      String text = Files.readString(Path.of("..", file));
      assertThat(text).as(file).contains(before);
      int start = text.indexOf(before) + before.length();
      return text.substring(start, text.indexOf(after, start));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean hasTests(Class<?> type) {
    return !AnnotationSupport.findAnnotatedMethods(
            type, Testable.class, HierarchyTraversalMode.TOP_DOWN)
        .isEmpty();
  }

  private static List<String> partsOf(Class<?> type) {
    return Stream.of(type.getAnnotationsByType(Tag.class))
        .map(Tag::value)
        .filter(PARTS::contains)
        .toList();
  }

  /** Maven skips the classes of its list, so one that no suite has would never run. */
  @Test
  void buildSkipsExactlyTheClassesOfSuites() throws IOException {
    String skipped = Files.readString(Path.of("pom.xml")).split("</?test.in-suites>")[1];
    List<String> inSuites =
        Stream.of(
                FiveNodesSuite.class,
                ResponseTimesSuite.class,
                RingChangesSuite.class,
                ShortTimersSuite.class,
                ThreeNodesSuite.class,
                WholeManualSuite.class)
            .flatMap(suite -> Stream.of(suite.getAnnotation(SelectClasses.class).value()))
            .map(Class::getSimpleName)
            .toList();
    assertThat(skipped.strip().split(",\\s*")).containsExactlyInAnyOrderElementsOf(inSuites);
  }
}
