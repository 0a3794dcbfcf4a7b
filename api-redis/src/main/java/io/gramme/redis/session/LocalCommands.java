package io.gramme.redis.session;

import io.gramme.core.model.Blob;
import io.gramme.core.model.BuildVersion;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.command.Decimal;
import io.gramme.redis.command.Refusals;
import io.gramme.redis.keys.Database;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The commands that concern the connection or the node, and no key. */
final class LocalCommands {

  /** The version whose replies the port has. */
  static final String REDIS_VERSION = "7.0.0";

  /** A connection holds its name outside of the budget. */
  private static final int MAX_NAME_BYTES = 1 << 10;

  private static final Set<String> ALL_SECTIONS = Set.of("all", "default", "everything");

  private LocalCommands() {}

  static Reply ping(Command command, Call call) {
    if (command.size() > 2) return CommandException.arity("ping").reply();
    return command.size() == 1 ? new Reply.Status("PONG") : new Reply.Bulk(command.word(1));
  }

  static Reply time(Command command, Call call) {
    return Reply.time(TimeUnit.MILLISECONDS.toMicros(call.services().store().nowMillis()));
  }

  static Reply select(Command command, Call call) throws CommandException {
    long number = Decimal.parse(command.word(1));
    if (number < 0 || number >= Database.COUNT)
      throw CommandException.of("DB index is out of range");
    call.session().database = (int) number;
    return Reply.Status.OK;
  }

  static Reply quit(Command command, Call call) {
    call.session().hasQuit = true;
    return Reply.Status.OK;
  }

  static Reply reset(Command command, Call call) {
    call.session().reset();
    return new Reply.Status("RESET");
  }

  static Reply info(Command command, Call call) {
    Set<String> wanted =
        IntStream.range(1, command.size()).mapToObj(command::option).collect(Collectors.toSet());
    boolean wantsAll = wanted.isEmpty() || !Collections.disjoint(wanted, ALL_SECTIONS);
    Map<String, String> sections = new LinkedHashMap<>();
    sections.put(
        "Server",
        "redis_version:"
            + REDIS_VERSION
            + "\r\nredis_mode:standalone\r\ngramme_version:"
            + BuildVersion.OURS);
    sections.put("Memory", "maxmemory_policy:noeviction");
    sections.put("Persistence", "loading:0");
    sections.put("Replication", "role:master\r\nconnected_slaves:0");
    sections.put("Cluster", "cluster_enabled:0");
    return new Reply.Verbatim(
        Blob.utf8(
            sections.entrySet().stream()
                .filter(it -> wantsAll || wanted.contains(it.getKey().toLowerCase(Locale.ROOT)))
                .map(it -> "# " + it.getKey() + "\r\n" + it.getValue() + "\r\n")
                .collect(Collectors.joining("\r\n"))));
  }

  static Reply command(Command command, Call call) throws CommandException {
    return switch (command.size() > 1 ? command.option(1) : "list") {
      case "count" -> Reply.of(0);
      case "docs" -> new Reply.Pairs(List.of());
      case "list", "info" -> new Reply.Array(List.of());
      default -> throw Refusals.unknownSubcommand(command);
    };
  }

  static Reply config(Command command, Call call) throws CommandException {
    if (!command.option(1).equals("get")) throw Refusals.unknownSubcommand(command);
    if (command.size() < 3) throw CommandException.arity("config|get");
    return new Reply.Pairs(List.of());
  }

  static Reply client(Command command, Call call) throws CommandException {
    String part = command.option(1);
    int words =
        switch (part) {
          case "id", "getname" -> 2;
          case "setname" -> 3;
          case "setinfo" -> 4;
          default -> throw Refusals.unknownSubcommand(command);
        };
    if (command.size() != words) throw CommandException.arity("client|" + part);
    if (part.equals("id")) return Reply.of(call.session().id);
    if (part.equals("getname")) return Reply.of(call.session().name);
    if (part.equals("setname")) call.session().name = name(command.word(2));
    return Reply.Status.OK;
  }

  /** The name of a connection; empty for no bytes. */
  static Optional<Blob> name(Blob word) throws CommandException {
    if (word.size() > MAX_NAME_BYTES)
      throw CommandException.refused(
          Reason.LIMIT, "a client's name has at most " + MAX_NAME_BYTES + " bytes");
    for (byte each : word.bytes())
      if (each < '!' || each > '~')
        throw CommandException.of(
            "Client names cannot contain spaces, newlines or special characters.");
    return Optional.of(word).filter(it -> it.size() > 0);
  }
}
