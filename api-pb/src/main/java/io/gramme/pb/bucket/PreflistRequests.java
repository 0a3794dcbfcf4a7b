package io.gramme.pb.bucket;

import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.field.Names;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.wire.PreflistItem;
import io.gramme.pb.wire.PreflistRequest;
import io.gramme.pb.wire.PreflistResponse;
import io.gramme.request.coordination.read.ReadTargets;
import java.util.concurrent.CompletionStage;

/** The request for the nodes that a read of a key would ask now. */
public record PreflistRequests(Call call) {

  /** Code 33. */
  public CompletionStage<Reply> get(PreflistRequest request) throws RejectedException {
    Key key =
        new Names(call.services().buckets())
            .bucket(request.hasType(), request.getType(), request.getBucket())
            .key(request.getKey());
    return call.services()
        .store()
        .targets(key)
        .map(PreflistRequests::reply)
        .orElse(Reply.OVERLOAD)
        .now();
  }

  private static Reply reply(ReadTargets targets) {
    PreflistResponse.Builder response = PreflistResponse.newBuilder();
    for (NodeId node : targets.primaries()) response.addItems(item(targets, node).setPrimary(true));
    for (NodeId node : targets.fallbacks())
      response.addItems(item(targets, node).setPrimary(false));
    return Reply.of(response.build());
  }

  private static PreflistItem.Builder item(ReadTargets targets, NodeId node) {
    return PreflistItem.newBuilder()
        .setPartition(targets.partition())
        .setNode(Bytes.of(node.value()));
  }
}
