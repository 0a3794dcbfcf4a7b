package io.gramme.http.connection;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.Optional;

/**
 * A channel that can leave its selector and stay open. Pekko does not return the selection key, and
 * closes all channels of its selector when the actor system ends. Thread-safe.
 */
final class ReleasableChannel extends SelectableChannel {
  private final SocketChannel channel;
  private Optional<SelectionKey> key = Optional.empty();
  private boolean isReleased;

  ReleasableChannel(SocketChannel channel) {
    this.channel = channel;
  }

  /** Takes the channel from its selector, for good. */
  synchronized void release() {
    isReleased = true;
    key.ifPresent(
        registered -> {
          registered.cancel();
          // The selector holds the channel until its next selection.
          registered.selector().wakeup();
        });
  }

  @Override
  public synchronized SelectionKey register(Selector selector, int operations, Object attachment)
      throws ClosedChannelException {
    if (isReleased) throw new ClosedChannelException();
    key = Optional.of(channel.register(selector, operations, attachment));
    return key.get();
  }

  @Override
  public SelectorProvider provider() {
    return channel.provider();
  }

  @Override
  public int validOps() {
    return channel.validOps();
  }

  @Override
  public boolean isRegistered() {
    return channel.isRegistered();
  }

  @Override
  public SelectionKey keyFor(Selector selector) {
    return channel.keyFor(selector);
  }

  @Override
  public SelectableChannel configureBlocking(boolean isBlocking) throws IOException {
    return channel.configureBlocking(isBlocking);
  }

  @Override
  public boolean isBlocking() {
    return channel.isBlocking();
  }

  @Override
  public Object blockingLock() {
    return channel.blockingLock();
  }

  @Override
  protected void implCloseChannel() throws IOException {
    channel.close();
  }
}
