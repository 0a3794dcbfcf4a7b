package io.gramme.cli.security;

import io.gramme.cli.terminal.Table;
import io.gramme.documents.UserList;
import io.gramme.documents.UserList.Grant;
import java.util.List;

/** Formats the users of a ring as lines for a terminal. */
record UserView(UserList list) {

  private static final Grant NO_GRANT = new Grant("-", List.of());

  /** Shows one line for each user and scope. */
  List<String> lines() {
    Table table = Table.of("user", "from", "secrets", "password", "permissions", "on");
    for (UserList.User user : list.users()) {
      List<Grant> grants = user.grants().isEmpty() ? List.of(NO_GRANT) : user.grants();
      Grant first = grants.get(0);
      table =
          table.row(
              user.name(),
              joined(user.from()),
              user.secrets(),
              user.hasPassword() ? "yes" : "no",
              joined(first.permissions()),
              first.on());
      for (Grant each : grants.subList(1, grants.size()))
        table = table.row("", "", "", "", joined(each.permissions()), each.on());
    }
    return table.rows().isEmpty() ? List.of("There are no users.") : table.lines();
  }

  private static String joined(List<String> texts) {
    return texts.isEmpty() ? "-" : String.join(",", texts);
  }
}
