package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.User;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * A user of a ring, who sends requests over https.
 *
 * @param secret the secret that a node has created
 * @param trusted the context that trusts the certificates of the nodes
 */
record RingUser(String name, String secret, SSLContext trusted) {

  /** The permissions of an operator. */
  static final String OPERATOR = "\"observe\",\"operate\",\"secure\"";

  /** A user that does not exist, who can add the first one. */
  static RingUser unknown(SSLContext trusted) {
    return new RingUser("nobody", "", trusted);
  }

  /** The operator on the host of a node, whose secret only that node accepts. */
  static RingUser operatorOf(NodeProcess node, SSLContext trusted) {
    return new RingUser(User.OPERATOR.name(), node.disk().operatorSecret(), trusted);
  }

  StoreClient at(NodeProcess node) {
    return node.client().as(name, secret, trusted);
  }

  NodeResponse get(NodeProcess node, String path) {
    StoreClient client = at(node);
    return client.send(client.request(path).GET());
  }

  /** Adds a user with permissions on all buckets. */
  RingUser add(NodeProcess node, String other, String permissions) {
    return add(node, other, permissions, List.of("any"));
  }

  /** Adds a user with the same permissions on some scopes. */
  RingUser add(NodeProcess node, String other, String permissions, List<String> scopes) {
    NodeResponse added = post(node, "/admin/users", "{\"name\":\"" + other + "\"}");
    String grant = "{\"user\":\"%s\",\"permissions\":[%s],\"on\":\"%s\"}";
    for (String on : scopes) post(node, "/admin/grants", grant.formatted(other, permissions, on));
    return new RingUser(other, secretIn(added), trusted);
  }

  /** The secret in the response that has added a user. */
  static String secretIn(NodeResponse added) {
    return added.body().replaceFirst(".*\"secret\":\"([^\"]+)\".*", "$1");
  }

  void remove(NodeProcess node, String other) {
    post(node, "/admin/users/remove", "{\"name\":\"" + other + "\"}");
  }

  /** Changes a level as soon as no member prevents it. */
  void change(NodeProcess node, String level) {
    Waiting.that(level).untilAsserted(() -> post(node, "/admin/security", level));
  }

  private NodeResponse post(NodeProcess node, String path, String json) {
    NodeResponse response = at(node).post(path, json);
    assertThat(response.status()).as("%s at %s", response, node).isEqualTo(200);
    return response;
  }
}
