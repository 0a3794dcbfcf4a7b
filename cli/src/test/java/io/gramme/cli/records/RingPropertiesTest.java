package io.gramme.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cli.RecordedNodes;
import io.gramme.cli.session.NodeSession;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import org.junit.jupiter.api.Test;

class RingPropertiesTest {

  private static final Scope CARTS = Scope.ofType("carts");
  private static final String LIST = "GET h1:8098/types/carts/buckets?quorum=true&max=1";

  private final RecordedNodes nodes = new RecordedNodes();
  private final RingProperties ring = new RingProperties(new NodeSession(nodes, "h1:8098"), true);

  @Test
  void findsNoKeysInCompleteEmptyList() {
    nodes.respond(LIST, 200, "{\"buckets\":[],\"complete\":true}");
    assertThat(ring.hasKeys(CARTS)).isFalse();
  }

  @Test
  void stopsWithAdviceIfEmptyListIsIncomplete() {
    nodes.respond(LIST, 200, "{\"buckets\":[],\"complete\":false}");
    assertThatThrownBy(() -> ring.hasKeys(CARTS))
        .hasMessageContainingAll("bucket type carts", "start the members that are down");
  }
}
