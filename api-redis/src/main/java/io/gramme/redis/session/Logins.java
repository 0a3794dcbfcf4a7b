package io.gramme.redis.session;

import io.gramme.api.access.Credentials;
import io.gramme.api.access.Decision;
import io.gramme.core.model.Blob;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.command.Decimal;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.resp.Version;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** {@code AUTH} and {@code HELLO}. Below the level {@code enforce}, all credentials pass. */
final class Logins {

  /** A connection holds its login outside of the budget. */
  private static final int MAX_BYTES = 4 << 10;

  private static final Blob DEFAULT_USER = Blob.utf8("default");
  private static final Reply WRONG =
      new Reply.Failure("WRONGPASS invalid username-password pair or user is disabled.");

  private Logins() {}

  static CompletionStage<Reply> auth(Command command, Call call) throws CommandException {
    if (command.size() > 3) throw CommandException.syntax();
    Blob user = command.size() == 3 ? command.word(1) : DEFAULT_USER;
    return logIn(credentials(user, command.word(command.size() - 1)), call)
        .thenApply(error -> error.orElse(Reply.Status.OK));
  }

  static CompletionStage<Reply> hello(Command command, Call call) throws CommandException {
    Session session = call.session();
    Version version = command.size() > 1 ? version(command.word(1)) : session.version;
    Optional<Credentials> given = Optional.empty();
    Optional<Blob> name = session.name;
    int next = 2;
    while (next < command.size()) {
      String option = command.option(next);
      if (option.equals("auth") && next + 2 < command.size()) {
        given = Optional.of(credentials(command.word(next + 1), command.word(next + 2)));
        next += 3;
      } else if (option.equals("setname") && next + 1 < command.size()) {
        name = LocalCommands.name(command.word(next + 1));
        next += 2;
      } else {
        throw CommandException.of("Syntax error in HELLO option '" + command.text(next) + "'");
      }
    }
    Optional<Blob> chosen = name;
    return given
        .map(it -> logIn(it, call))
        .orElseGet(
            () -> call.check("hello", session.credentials, Set.of()).thenApply(Logins::error))
        .thenApply(error -> error.orElseGet(() -> greet(session, version, chosen)));
  }

  private static Version version(Blob word) throws CommandException {
    long number = Decimal.parse(word, "Protocol version is not an integer or out of range");
    if (number != 2 && number != 3)
      throw new CommandException("NOPROTO unsupported protocol version");
    return number == 2 ? Version.RESP2 : Version.RESP3;
  }

  private static Reply greet(Session session, Version version, Optional<Blob> name) {
    session.version = version;
    session.name = name;
    Map<String, Reply> fields = new LinkedHashMap<>();
    fields.put("server", Reply.text("redis"));
    fields.put("version", Reply.text(LocalCommands.REDIS_VERSION));
    fields.put("proto", Reply.of(version == Version.RESP2 ? 2 : 3));
    fields.put("id", Reply.of(session.id));
    fields.put("mode", Reply.text("standalone"));
    fields.put("role", Reply.text("master"));
    fields.put("modules", new Reply.Array(List.of()));
    return new Reply.Pairs(
        fields.entrySet().stream()
            .flatMap(it -> Stream.of(Reply.text(it.getKey()), it.getValue()))
            .toList());
  }

  private static Credentials credentials(Blob user, Blob secret) throws CommandException {
    if (user.size() + secret.size() > MAX_BYTES)
      throw CommandException.refused(
          Reason.LIMIT, "a name and a secret have at most " + MAX_BYTES + " bytes");
    return Credentials.of(user.bytes(), secret.bytes());
  }

  /** After a failure, the earlier user is logged out. */
  private static CompletionStage<Optional<Reply>> logIn(Credentials credentials, Call call) {
    Session session = call.session();
    return call.check("log in", credentials, Set.of())
        .thenApply(decision -> {
          session.logIn(decision instanceof Decision.Allowed ? credentials : Credentials.NONE);
          if (decision instanceof Decision.Allowed allowed) session.caller = allowed.caller();
          if (!isWrong(decision)) return error(decision);
          session.failedLogins++;
          return Optional.of(WRONG);
        });
  }

  private static boolean isWrong(Decision decision) {
    return decision instanceof Decision.Refused it
        && (it.reason() == Decision.Reason.UNKNOWN || it.reason() == Decision.Reason.NOT_UTF8);
  }

  private static Optional<Reply> error(Decision decision) {
    return decision instanceof Decision.Refused it
        ? Optional.of(Call.error(it).reply())
        : Optional.empty();
  }
}
