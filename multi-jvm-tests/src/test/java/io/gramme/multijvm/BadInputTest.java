package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Invalid requests receive an error text and do not affect the nodes. {@link GrantsTest} sends the
 * same over https, as a user.
 */
@Tag("ring")
class BadInputTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final ObjectPath PATH = ObjectPath.plain("pages", "index");

  @AfterEach
  void checkAllNodesAreReady() {
    for (NodeProcess node : JVMS.all()) {
      assertThat(node.client().put(PATH, "fine").status()).isEqualTo(204);
      assertThat(node.client().get(PATH).values()).containsExactly("fine");
    }
  }

  @Test
  void returnsErrorForEachInvalidRequest() {
    InvalidRequest.all().forEach(each -> each.check(JVMS.node(2).client()));
  }

  @Test
  void rejectsBytesThatAreNotHttp() throws IOException {
    for (String junk :
        new String[] {
          "nonsense nonsense nonsense\r\n\r\n",
          "GET / HTTP/9.9\r\n\r\n",
          "PUT /%zz HTTP/1.1\r\n\r\n"
        }) {
      try (RawConnection client = RawConnection.to(JVMS.node(2).client().port())) {
        client.send(junk);
        assertThat(client.receive().status()).as(junk).isBetween(400, 505);
      }
    }
  }
}
