package io.gramme.repair.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.documents.Documents;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransfersViewTest {

  @Test
  void describesIncomingPartitionWithItsSourcesInOneText() {
    List<NodeId> from = List.of(new NodeId("bob"), new NodeId("cat"));
    TransfersView.Incoming incoming =
        new TransfersView.Incoming(
            3, from, new NodeId("ann"), TransfersView.Phase.FETCHING, 4, 5, 6, 7, "late");
    TransfersView view = new TransfersView(true, List.of(incoming), TransfersView.NONE.outgoing());
    assertThat(Documents.tree(view.document()).path("transfers").toString().replace('"', '\''))
        .isEqualTo(
            "[{'bytes':5,'bytes_per_second':6,'eta_seconds':7,'from':'bob,cat','keys':4,"
                + "'last_error':'late','partition':3,'stage':'fetching','to':'ann'}]");
  }
}
