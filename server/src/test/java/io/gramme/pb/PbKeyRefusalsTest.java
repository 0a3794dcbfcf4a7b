package io.gramme.pb;

import static io.gramme.cluster.access.Permission.DELETE;
import static io.gramme.cluster.access.Permission.GET;
import static io.gramme.cluster.access.Permission.PUT;
import static io.gramme.pb.PbKeys.content;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Key;
import io.gramme.pb.wire.PutRequest;
import io.gramme.request.coordination.Refusal;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The refusals of the store and of the access check for keys at the Protocol Buffers port. */
class PbKeyRefusalsTest {

  @AutoClose
  private final RunningPbServer server =
      RunningPbServer.with("gramme.http.plain-from = [\"127.0.0.0/8\"]");

  @AutoClose private final PbConnection pb = server.connect();
  private final PbKeys keys = new PbKeys(pb, "default", "b");

  @Test
  void returnsRefusalOfReadOrWriteAndKeepsConnection() {
    keys.send(keys.toPut("k", "x"));
    server.http.store.refuse(Key.of("b", "k"), new Refusal.TimedOut());
    assertThat(
            List.of(
                keys.error(keys.toGet("k")),
                keys.error(keys.toPut("k", "x")),
                keys.error(keys.toPut("k", "x").setIfNoneMatch(true)),
                keys.error(keys.toDelete("k"))))
        .containsOnly("timeout");
  }

  @Test
  void requiresPermissionForEachEffectOfPut() {
    server.http.access.levels(NodeLevel.OFF, ClientLevel.ACCEPT, AccessLevel.ENFORCE);
    grant(PUT);
    pb.login("shop", "pohs");
    keys.send(keys.toPut("k", "x"));
    PutRequest.Builder body = keys.toPut("k", "x").setReturnBody(true);
    PutRequest.Builder head = keys.toPut("k", "x").setReturnHead(true);
    PutRequest.Builder delete = keys.toPut("k", content("").setDeleted(true));
    for (PutRequest.Builder put : List.of(body, head, delete))
      assertThat(keys.error(put)).startsWith("Permission denied");
    grant(PUT, GET);
    assertThat(keys.send(body).getContentList()).hasSize(1);
    grant(DELETE);
    keys.send(delete);
  }

  private void grant(Permission... permissions) {
    server.http.access.add("shop", GrantScope.ANY, Set.of(permissions));
  }
}
