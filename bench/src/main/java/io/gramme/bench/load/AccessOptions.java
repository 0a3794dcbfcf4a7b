package io.gramme.bench.load;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The options for nodes that accept only https and known users. */
final class AccessOptions {

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = "the CA of the nodes, which then receive https")
  private List<Path> ca = List.of();

  @Option(names = "--user", paramLabel = "NAME", description = "a user of the nodes, with --ca")
  private String user = "";

  @Option(
      names = "--secret-file",
      paramLabel = "FILE",
      description = "contains the secret of the user")
  private Path secret = Path.of("");

  /** The nodes with this access. */
  List<LoadedNode> grantedTo(List<LoadedNode> plain) throws IOException {
    return grantedTo(plain, ca);
  }

  /** The same with the CA of other nodes, if they have one. */
  List<LoadedNode> grantedTo(List<LoadedNode> plain, List<Path> ca) throws IOException {
    if (ca.isEmpty()) return plain;
    SecureAccess access = SecureAccess.read(ca.get(0), user, secret);
    return plain.stream().map(node -> node.with(access)).toList();
  }
}
