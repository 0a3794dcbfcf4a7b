package io.gramme.ycsb;

import io.gramme.client.ClientSettings;
import io.gramme.client.Coordination;
import io.gramme.client.Credentials;
import io.gramme.client.GrammeClient;
import io.gramme.client.GrammeException;
import io.gramme.client.Tls;
import io.gramme.client.UnavailableException;
import java.nio.file.Path;
import java.util.Properties;
import site.ycsb.Status;

/**
 * A binding with the Java client and its default settings. YCSB creates one object per thread, and
 * all of them share a client.
 */
abstract class ClientBinding extends StoreBinding {

  /** The property with the nodes, as {@code host:port,host:port}. */
  static final String NODES = "gramme.nodes";

  /** The property with the file of the CA. The nodes then accept only https, and known users. */
  static final String CA = "gramme.ca";

  static final String USER = "gramme.user";
  static final String SECRET_FILE = "gramme.secret-file";

  private static final SharedClient<GrammeClient> SHARED = new SharedClient<>();

  private GrammeClient client;

  private static ClientSettings settings(Properties properties) {
    ClientSettings settings =
        ClientSettings.of(properties.getProperty(NODES, "127.0.0.1:8098").split(","));
    String ca = properties.getProperty(CA, "");
    if (ca.isEmpty()) return settings;
    Path secret = Path.of(properties.getProperty(SECRET_FILE));
    return settings
        .with(Tls.trusting(Path.of(ca)))
        .with(Credentials.read(properties.getProperty(USER), secret));
  }

  @Override
  public void init() {
    Coordination coordination =
        usesOnlyGivenNodes() ? Coordination.SERVER_DRIVEN : Coordination.CLIENT_DRIVEN;
    client =
        SHARED.acquire(() -> GrammeClient.connect(settings(getProperties()).with(coordination)));
  }

  @Override
  public final void cleanup() {
    SHARED.release(GrammeClient::close);
  }

  final GrammeClient client() {
    return client;
  }

  @Override
  final Status statusOf(RuntimeException failure) {
    if (failure instanceof UnavailableException) return Status.SERVICE_UNAVAILABLE;
    if (failure instanceof GrammeException) return Status.ERROR;
    throw failure;
  }
}
