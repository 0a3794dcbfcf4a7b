package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class NativeLibrariesTest {

  /** The position of {@code e_machine} in the header of an ELF file. */
  private static final int MACHINE = 18;

  @ParameterizedTest
  @CsvSource({"amd64, 62", "aarch64, 183"})
  void selectsLevelDbThatIsBuiltForProcessor(String processor, int machine) throws IOException {
    String resource = NativeLibraries.levelDbResource(processor);
    try (InputStream library = getClass().getClassLoader().getResourceAsStream(resource)) {
      assertThat(library).as(resource).isNotNull();
      library.skipNBytes(MACHINE);
      assertThat(library.read()).isEqualTo(machine);
    }
  }
}
