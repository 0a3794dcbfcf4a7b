package io.gramme.api.socket;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A channel that can leave its selector and stay open. Pekko does not return the selection key, and
 * closes all channels of its selector when the actor system ends. Thread-safe.
 */
final class ReleasableChannel extends SelectableChannel {
  private static final long CHECK_EVERY_MILLIS = 5;

  private final SocketChannel channel;
  private Optional<SelectionKey> key = Optional.empty();
  private boolean isReleased;

  ReleasableChannel(SocketChannel channel) {
    this.channel = channel;
  }

  /**
   * Takes the channel from its selector, for good.
   *
   * @param released runs when the selector no longer has the channel
   */
  synchronized void release(Runnable released) {
    isReleased = true;
    key.ifPresent(SelectionKey::cancel);
    key.ifPresentOrElse(it -> awaitRemoval(it.selector(), released), released);
  }

  /**
   * A selector holds a cancelled key until its next selection, or until it closes, and reports
   * neither.
   */
  private void awaitRemoval(Selector selector, Runnable released) {
    if (channel.keyFor(selector) == null) {
      released.run();
    } else {
      selector.wakeup();
      CompletableFuture.delayedExecutor(CHECK_EVERY_MILLIS, TimeUnit.MILLISECONDS)
          .execute(() -> awaitRemoval(selector, released));
    }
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
