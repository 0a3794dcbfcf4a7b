package io.gramme.node;

import io.gramme.cluster.tls.NodeTls;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import scala.Option;

/** Creates the engines for the connections of Artery, and checks their peers. */
record ArteryEngines(NodeTls tls) implements SSLEngineProvider {

  @Override
  public SSLEngine createServerSSLEngine(String hostname, int port) {
    return tls.incoming();
  }

  @Override
  public SSLEngine createClientSSLEngine(String hostname, int port) {
    return tls.outgoing(hostname + ":" + port);
  }

  @Override
  public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
    return verify(session);
  }

  @Override
  public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
    return verify(session);
  }

  private Option<Throwable> verify(SSLSession session) {
    Optional<String> objection = tls.objection(session);
    return objection.isPresent()
        ? Option.apply(new SSLPeerUnverifiedException(objection.get()))
        : Option.empty();
  }
}
