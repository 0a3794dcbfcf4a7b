package io.gramme.cli.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.UnknownHostException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostLookupTest {

  @ParameterizedTest
  @CsvSource({
    "h1: Name or service not known, ABSENT",
    "h1: Name does not resolve, ABSENT",
    "h1: Temporary failure in name resolution, FAILED",
    "h1: Try again, FAILED",
    "h1, FAILED"
  })
  void believesOnlyAnAnswerThatNameDoesNotExist(String message, HostLookup result) {
    assertThat(HostLookup.after(new UnknownHostException(message))).isEqualTo(result);
  }
}
