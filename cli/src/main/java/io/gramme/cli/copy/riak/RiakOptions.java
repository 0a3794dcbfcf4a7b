package io.gramme.cli.copy.riak;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an import reads of a Riak, and how it connects.
 *
 * @param address {@code HOST:PORT} of the port for Protocol Buffers
 * @param types the bucket types; {@code default} is always the first
 * @param buckets the names of the buckets in each type; none for all
 * @param ca the CAs of Riak's certificate; empty without TLS
 * @param passwordFile the file with the user's password; empty to ask at the terminal
 */
public record RiakOptions(
    String address,
    List<String> types,
    List<String> buckets,
    Optional<Path> ca,
    Optional<String> user,
    Optional<Path> passwordFile) {

  private static final int MAX_PORT = 65_535;

  public RiakOptions {
    if (!address.matches("[^/\\s]+:[0-9]{1,5}")
        || portOf(address) < 1
        || portOf(address) > MAX_PORT)
      throw new IllegalArgumentException(
          "--from-riak needs HOST:PORT of the port for Protocol Buffers, as in riak1:8087");
    if (user.isPresent() && ca.isEmpty())
      throw new IllegalArgumentException(
          "--riak-user needs --riak-ca: Riak accepts users only over TLS");
    if (passwordFile.isPresent() && user.isEmpty())
      throw new IllegalArgumentException("--riak-password-file needs --riak-user");
    types = Stream.concat(Stream.of(Bucket.DEFAULT_TYPE), types.stream()).distinct().toList();
    buckets = buckets.stream().distinct().toList();
    for (String type : types)
      if (!Bucket.isTypeName(type))
        throw new IllegalArgumentException(
            "'"
                + new Excerpt(type)
                + "' is no name of a bucket type here: it has 1 to 64 letters, digits, _ - .");
    buckets.forEach(Bucket::of);
  }

  String host() {
    return address.substring(0, address.lastIndexOf(':')).replaceAll("[\\[\\]]", "");
  }

  int port() {
    return portOf(address);
  }

  private static int portOf(String address) {
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }
}
