package io.gramme.pb.connection;

import io.gramme.api.access.Credentials;
import io.gramme.api.connection.Acceptor;
import io.gramme.api.connection.ClientState;
import io.gramme.core.model.Blob;
import io.gramme.pb.exchange.ConnectionState;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.frame.Frame;
import io.gramme.pb.frame.FrameReader;

/** The unread frames of a client, and what its earlier requests have set. */
public final class PbClient implements ClientState {

  /** The protocol of the port. */
  public static final Acceptor.Protocol<PbClient> PROTOCOL =
      new Acceptor.Protocol<>(
          "pb",
          PbClient::new,
          Blob.wrap(new Frame(Frame.ERROR, Reply.OVERLOAD.message()).toBytes()));

  final FrameReader frames = new FrameReader();
  ConnectionState state = ConnectionState.NEW;

  @Override
  public Credentials credentials() {
    return state.credentials();
  }

  @Override
  public boolean wantsTls() {
    return state.isEncrypted();
  }

  @Override
  public boolean hasBytes() {
    return frames.hasBytes();
  }

  @Override
  public long heldBytes() {
    return frames.heldBytes();
  }

  @Override
  public long missingBytes() {
    return frames.missingBytes();
  }
}
