package io.gramme.config;

import io.gramme.core.model.Host;
import java.util.ArrayList;
import java.util.List;

/** Checks that the settings of a node use each port once. */
record PortBlock(ConfigReader reader) {

  /**
   * The ports of one setting.
   *
   * @param path the name of the setting
   * @param count the number of successive ports
   */
  private record Range(String path, Host host, int first, int count) {

    boolean overlaps(Range other) {
      return (host.equals(other.host) || host.isWildcard() || other.host.isWildcard())
          && first < other.first + other.count
          && other.first < first + count;
    }
  }

  /** Rejects two settings with a common port, at this start or a later one. */
  void check() {
    List<Range> ranges = new ArrayList<>();
    if (reader.has("http.port")) add(ranges, "http.port", reader.host("http.host"), 1);
    if (reader.has("operators.port"))
      add(
          ranges,
          "operators.port",
          reader.host(reader.text("operators.host").isEmpty() ? "http.host" : "operators.host"),
          1);
    if (reader.has("pb.port")) {
      PbSettings pb = PbSettings.from(reader.config());
      if (pb.isPortRequired()) add(ranges, "pb.port", pb.host(), 1);
    }
    if (reader.has("redis.port")) {
      RedisSettings redis = RedisSettings.from(reader.config());
      if (redis.isOpen()) ranges.add(new Range("redis.port", redis.host(), redis.port(), 1));
    }
    if (!new MemberConfigReader(reader).findsArteryHost())
      add(ranges, "artery.base-port", reader.host("artery.host"), NodeSettings.PORTS_PER_NODE);
    for (int i = 0; i < ranges.size(); i++)
      for (Range other : ranges.subList(0, i))
        if (other.overlaps(ranges.get(i))) throw refused(other, ranges.get(i));
  }

  /** Port 0 means any free port, or no port. */
  private void add(List<Range> ranges, String path, Host host, int count) {
    int first = reader.within(path, 0, ConfigReader.MAX_PORT);
    if (first > 0) ranges.add(new Range(path, host, first, count));
  }

  private SettingRefusedException refused(Range one, Range other) {
    return new SettingRefusedException(
        reader.stated(one.path())
            + " is also a port of "
            + reader.stated(other.path())
            + (other.count() > 1 ? ", which takes " + other.count() + " ports" : ""));
  }
}
