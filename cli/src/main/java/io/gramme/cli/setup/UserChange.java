package io.gramme.cli.setup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.setup.Logins.Login;
import io.gramme.cluster.access.GrantScope;
import io.gramme.core.model.Network;
import io.gramme.documents.Documents;
import io.gramme.documents.UserList;
import java.util.List;

/** A change of a user, with the permission {@code secure}. */
sealed interface UserChange extends Change {

  String USERS = "/admin/users";

  /**
   * Reads the users of a ring.
   *
   * @throws StoppedException if the request fails, or the node may have missed changes
   */
  static List<UserList.User> usersAt(NodeSession session) {
    return Documents.read(new Requests(session).read("list the users", USERS), UserList.class)
        .users();
  }

  record AddUser(String name, Login login, List<Network> from) implements UserChange {
    @Override
    public String text() {
      return "add the user " + name + (from.isEmpty() ? "" : " from " + from);
    }

    @Override
    public void carryOut(NodeSession session) {
      ObjectNode document = NodeSession.document("name", name, login.kind(), login.text());
      from.stream().map(Network::toString).forEach(document.putArray("from")::add);
      new Requests(session).change(text(), "POST", USERS, document);
    }
  }

  /** It changes nothing if the user has the secret. */
  record AddSecret(String name, Login secret) implements UserChange {
    @Override
    public String text() {
      return "add a secret to the user " + name;
    }

    @Override
    public void carryOut(NodeSession session) {
      ObjectNode document = NodeSession.document("name", name, secret.kind(), secret.text());
      new Requests(session).change(text(), "POST", USERS + "/secrets", document);
    }
  }

  record AddGrant(String name, List<String> permissions, GrantScope on) implements UserChange {
    @Override
    public String text() {
      return "grant " + name + " " + String.join(",", permissions) + " on " + on;
    }

    @Override
    public void carryOut(NodeSession session) {
      ObjectNode document = NodeSession.document("user", name, "on", on.toString());
      permissions.forEach(document.putArray("permissions")::add);
      new Requests(session).change(text(), "POST", "/admin/grants", document);
    }
  }
}
