package io.gramme.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.terminal.PemFile;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks whom the running members of a settled ring serve. It waits for nothing. */
record SecurityAudit(World world, Ring ring) {

  private static final List<String> HIGHEST = List.of("require", "require", "enforce");

  void run() {
    for (String id : ring.running()) {
      Strangers.requireRefused(ring.host(id));
      checkLevels(id);
      checkAuthorities(id);
      world.logins.forEach(login -> checkLogin(id, login));
    }
  }

  private void checkLevels(String id) {
    JsonNode status = Response.document(ring.host(id), "/admin/security");
    List<String> levels =
        Stream.of("nodes", "clients", "access").map(it -> status.path(it).asText()).toList();
    Fault.require(levels.equals(HIGHEST), "%s of %s has the levels %s", id, ring, levels);
  }

  /** After a rotation, the clients still have the old CA beside the new one. */
  private void checkAuthorities(String id) {
    Set<PublicKey> trusted = authoritiesIn(ring.host(id).certificates().authorities());
    Fault.require(
        trusted.size() == ring.keys.current.size()
            && authoritiesIn(ring.keys.authorities).containsAll(trusted),
        "%s of %s trusts %d CAs, which are not those of its clients and its %d keys",
        id,
        ring,
        trusted.size(),
        ring.keys.current.size());
  }

  /** Each node signs its own copy of a CA, so only the keys are equal. */
  private static Set<PublicKey> authoritiesIn(Path file) {
    return new PemFile(file)
        .certificates().stream().map(X509Certificate::getPublicKey).collect(Collectors.toSet());
  }

  /** All other users are removed, younger than the restored backup, or of another ring. */
  private void checkLogin(String id, Login login) {
    int expected = login.equals(ring.login) ? 200 : 401;
    Response response =
        Response.of(login.at(ring), "GET", ring.host(id), "/admin/ring", Map.of(), "");
    Fault.require(
        response.status() == expected,
        "%s of %s returns %s for the user of %s, not %d",
        id,
        ring,
        response,
        login.folder(),
        expected);
  }
}
