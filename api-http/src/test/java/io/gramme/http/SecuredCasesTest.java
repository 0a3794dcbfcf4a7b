package io.gramme.http;

import io.gramme.cli.TestCertificates;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The cases of other classes over https, as a user, at the level {@code enforce}. A route without
 * an entry in the table of permissions returns 404 here.
 */
@Tag("security")
class SecuredCasesTest {

  @BeforeAll
  static void protect() {
    TestCertificates certificates = TestCertificates.shared();
    RunningServer.protection =
        Optional.of(
            new RunningServer.Protection(
                certificates.ofNode("ann"),
                certificates.client(certificates.ofUser(RunningServer.USER))));
  }

  @AfterAll
  static void stopProtection() {
    RunningServer.protection = Optional.empty();
  }

  /** Requests that only nodes send are excluded. {@link HttpsTest} has the cases for origins. */
  @Nested
  class Conformance extends ConformanceTest {

    @Override
    @ParameterizedTest
    @MethodSource({
      "io.gramme.http.ServedExchanges#objects",
      "io.gramme.http.QuorumExchanges#quorums",
      "io.gramme.http.RefusedExchanges#refusals",
      "io.gramme.http.RefusedExchanges#properties",
      "io.gramme.http.RefusedExchanges#badRequests",
      "io.gramme.http.SiteExchanges#hosts"
    })
    void returnsExpectedResponse(Exchange exchange) {
      super.returnsExpectedResponse(exchange);
    }
  }

  @Nested
  class RecordedFromRiak extends TranscriptTest {}

  @Nested
  class BucketTypes extends BucketTypesTest {}

  @Nested
  class Compression extends CompressionTest {}

  @Nested
  class ConditionalReads extends ConditionalReadTest {}

  @Nested
  class ConditionalWrites extends ConditionalWriteTest {}

  @Nested
  class ContentTypes extends ContentTypeTest {}

  @Nested
  class ErrorTexts extends ErrorTextTest {}

  @Nested
  class Listings extends ListingTest {}

  @Nested
  class Metadata extends MetadataTest {}

  @Nested
  class Properties extends PropertiesTest {}

  @Nested
  class Ranges extends RangeTest {}

  @Nested
  class Siblings extends SiblingsTest {}

  @Nested
  class SiblingsDocuments extends SiblingsDocumentTest {}

  @Nested
  class StoredPages extends StoredPageTest {}
}
