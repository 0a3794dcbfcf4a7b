package io.gramme.pb;

import io.gramme.api.connection.Acceptor;
import io.gramme.api.limits.SharedLimit;
import io.gramme.config.PbSettings;
import io.gramme.config.SettingRefusedException;
import io.gramme.pb.connection.PbClient;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Protocol Buffers port of a process. It stays open while its node restarts the actor system,
 * and the next server takes it over with its connections. Thread-safe.
 */
public final class PbPort {

  private static final Logger LOG = LoggerFactory.getLogger(PbPort.class);

  private final PbSettings settings;
  private final IntPredicate isOwnPort;
  private boolean isTried;
  private volatile Optional<Acceptor<PbClient>> acceptor = Optional.empty();

  /**
   * @param isOwnPort whether the node has another use for a port; the default port yields to that
   */
  public PbPort(PbSettings settings, IntPredicate isOwnPort) {
    this.settings = settings;
    this.isOwnPort = isOwnPort;
  }

  /** The settings of the port. */
  public PbSettings settings() {
    return settings;
  }

  /** The port at which the process listens; 0 for none. */
  public int port() {
    return acceptor.isPresent() ? settings.port() : 0;
  }

  /** The number of open connections. */
  public int connections() {
    return acceptor.map(Acceptor::connections).orElse(0);
  }

  /**
   * Listens at the first call. A default port that is in use is only a warning, because a host can
   * run several nodes whose settings do not name this port.
   *
   * @param places the limit of connections, within the open files of the process
   * @return empty if the process has no port
   * @throws SettingRefusedException if the operator has set the port, and it is not free
   */
  synchronized Optional<Acceptor<PbClient>> open(SharedLimit places) {
    if (isTried || !settings.isOpen()) return acceptor;
    isTried = true;
    try {
      acceptor = Optional.of(listen(places));
    } catch (IOException e) {
      if (settings.isPortRequired()) throw settings.address().refused(e);
      LOG.warn(
          "Protocol Buffers are not served: the node cannot listen at {}:{} ({}). Set"
              + " gramme.pb.port to a free port, or to 0 for none.",
          settings.host().inUrl(),
          settings.port(),
          e.getMessage());
    }
    return acceptor;
  }

  private Acceptor<PbClient> listen(SharedLimit places) throws IOException {
    if (!settings.isPortRequired() && isOwnPort.test(settings.port()))
      throw new BindException("another setting of this node has the port");
    return Acceptor.open(
        new InetSocketAddress(settings.host().text(), settings.port()), places, PbClient.PROTOCOL);
  }
}
