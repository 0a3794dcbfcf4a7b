package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.suite.api.SelectClasses;

@Tag("quick")
class SuitesTest {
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
                ThreeNodesSuite.class)
            .flatMap(suite -> Stream.of(suite.getAnnotation(SelectClasses.class).value()))
            .map(Class::getSimpleName)
            .toList();
    assertThat(skipped.strip().split(",\\s*")).containsExactlyInAnyOrderElementsOf(inSuites);
  }
}
