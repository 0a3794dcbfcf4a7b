package io.gramme.cli.copy.files;

import io.gramme.api.metadata.Metadata;
import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.input.InputLimits;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.terminal.Console;
import io.gramme.core.model.Value;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What an import reads from a file on its standard input.
 *
 * @param notes the text on the error stream, and the notes of the source
 */
record ReadFile(List<Item> items, String notes, String fingerprint) {

  /** Reads a file. Each option is a name, or a name, a space and a value. */
  static ReadFile of(byte[] bytes, String... options) {
    return of(new InputLimits(256 << 20), bytes, options);
  }

  static ReadFile of(InputLimits limits, byte[] bytes, String... options) {
    Map<String, List<String>> values = new HashMap<>();
    for (String option : options) {
      List<String> parts = List.of(option.split(" ", 2));
      values
          .computeIfAbsent(parts.get(0), none -> new ArrayList<>())
          .addAll(parts.subList(1, parts.size()));
    }
    StringWriter err = new StringWriter();
    PrintWriter writer = new PrintWriter(err, true);
    Console console =
        new Console(
            writer,
            writer,
            OutputStream.nullOutputStream(),
            new ByteArrayInputStream(bytes),
            Console.Screen.NONE);
    GivenOptions given = new GivenOptions(new ParsedArguments(List.of(), values));
    try (FileSource source = new FileFormats(given, console).open("-", limits)) {
      List<Item> items = new ArrayList<>();
      for (Optional<Item> item = source.next(); item.isPresent(); item = source.next())
        items.add(item.get());
      source.notes().forEach(writer::println);
      return new ReadFile(items, err.toString(), source.fingerprint().orElseThrow());
    }
  }

  static ReadFile of(String text, String... options) {
    return of(text.getBytes(StandardCharsets.UTF_8), options);
  }

  /**
   * Each key with its value and terms, or the line and reason of its rejection. Quotes are single.
   */
  List<String> shown() {
    return items.stream().map(ReadFile::shown).map(text -> text.replace('"', '\'')).toList();
  }

  private static String shown(Item item) {
    if (item instanceof Item.Rejected rejected) return rejected.origin() + ": " + rejected.reason();
    Item.Entry entry = (Item.Entry) item;
    Value value = (Value) ((Content.Values) entry.content().get()).siblings().get(0).payload();
    return Metadata.of(value).indexes().stream()
        .map(term -> " " + term.index().text() + "=" + term.term().text())
        .collect(Collectors.joining("", entry.key().name().text() + " " + value.data().text(), ""));
  }
}
