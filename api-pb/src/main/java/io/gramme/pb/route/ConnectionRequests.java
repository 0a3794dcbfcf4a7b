package io.gramme.pb.route;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.gramme.api.access.Credentials;
import io.gramme.api.access.Decision;
import io.gramme.api.access.Requirement;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.ConnectionState;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.wire.ClientId;
import io.gramme.pb.wire.LoginRequest;
import io.gramme.pb.wire.ServerInfo;
import io.gramme.service.status.Admin;
import java.util.concurrent.CompletionStage;

/** The handlers of the requests that concern the connection or the node, and no data. */
final class ConnectionRequests {

  private static final Reply WRONG_CREDENTIALS = Reply.refused("Authentication failed");

  private ConnectionRequests() {}

  static CompletionStage<Reply> ping(Empty request, Call call) {
    return Reply.EMPTY.now();
  }

  static CompletionStage<Reply> clientId(Empty request, Call call) {
    return Reply.of(ClientId.newBuilder().setClientId(call.state().clientId()).build()).now();
  }

  static CompletionStage<Reply> setClientId(ClientId request, Call call) {
    return new Reply.Changed(Reply.EMPTY, call.state().withClientId(request.getClientId())).now();
  }

  static CompletionStage<Reply> serverInfo(Empty request, Call call) {
    return Reply.of(
            ServerInfo.newBuilder()
                .setNode(ByteString.copyFromUtf8(call.services().admin().self().id()))
                .setServerVersion(ByteString.copyFromUtf8(Admin.RIAK_VERSION))
                .build())
        .now();
  }

  static CompletionStage<Reply> startTls(Empty request, Call call) {
    if (call.services().shared().tls().isEmpty())
      return Reply.refused("Security not enabled; STARTTLS not allowed.").now();
    if (call.state().isEncrypted())
      return Reply.refused("the connection is already encrypted").now();
    return new Reply.Changed(Reply.EMPTY, call.state().encrypted()).now();
  }

  /** Below the level {@code enforce}, all credentials pass, so that clients can change first. */
  static CompletionStage<Reply> logIn(LoginRequest request, Call call) {
    Credentials credentials =
        Credentials.of(request.getUser().toByteArray(), request.getPassword().toByteArray());
    return new Sender(call, credentials, "log in")
        .check(Requirement.ANY_USER)
        .thenApply(decision ->
            decision instanceof Decision.Allowed
                ? new Reply.Changed(Reply.EMPTY, call.state().with(credentials))
                : failedLogin((Decision.Refused) decision, call.state()));
  }

  private static Reply failedLogin(Decision.Refused refused, ConnectionState state) {
    return switch (refused.reason()) {
      case UNKNOWN, NOT_UTF8 -> new Reply.Changed(WRONG_CREDENTIALS, state.afterFailedLogin());
      case NOT_ENCRYPTED, FORBIDDEN, BUSY, CLOSED ->
          new Reply.Changed(Sender.reply(refused), state.with(Credentials.NONE));
    };
  }
}
