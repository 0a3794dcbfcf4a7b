package io.gramme.config;

import com.typesafe.config.Config;
import io.gramme.core.model.Host;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Who can reach a node, and whether it may serve them without TLS and a user.
 *
 * @param hosts those at which its ports listen
 * @param isExposed whether one of them is not on the loopback interface
 * @param isClosed whether the node requires TLS and a user, whatever levels its ring has
 */
public record Exposure(List<Host> hosts, boolean isExposed, boolean isClosed) {

  /** A node that only its own machine reaches. */
  public static final Exposure LOOPBACK = new Exposure(List.of(), false, false);

  public Exposure {
    hosts = List.copyOf(hosts);
  }

  /**
   * Reads the settings, and looks up their host names.
   *
   * @throws SettingRefusedException if a setting is invalid
   */
  public static Exposure from(Config config) {
    ConfigReader gramme = new ConfigReader(config, "gramme");
    List<Host> hosts = new ArrayList<>();
    hosts.add(gramme.host("http.host"));
    hosts.add(NodeSettings.from(config).transportHost());
    PbSettings pb = PbSettings.from(config);
    if (pb.isOpen()) hosts.add(pb.host());
    RedisSettings redis = RedisSettings.from(config);
    if (redis.isOpen()) hosts.add(redis.host());
    if (gramme.within("operators.port", 0, ConfigReader.MAX_PORT) > 0
        && !gramme.text("operators.host").isEmpty()) hosts.add(gramme.host("operators.host"));
    boolean isExposed = !hosts.stream().allMatch(Exposure::isLoopback);
    return new Exposure(hosts, isExposed, isClosed(gramme, isExposed));
  }

  private static boolean isClosed(ConfigReader gramme, boolean isExposed) {
    return switch (gramme.text("open").toLowerCase(Locale.ROOT)) {
      // A template leaves a variable empty.
      case "loopback", "" -> isExposed;
      case "true", "on", "yes" -> false;
      case "false", "off", "no" -> true;
      default -> throw gramme.refused("open", "loopback, true or false");
    };
  }

  /** Other machines can also reach a host that is looked up later. */
  public static boolean isLoopback(Host host) {
    try {
      return InetAddress.getByName(host.text()).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
