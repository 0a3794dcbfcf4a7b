package io.gramme.cli.copy.files;

import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import java.util.List;

/** The commands {@code import} and {@code export} with their options. */
public final class FileCommands {

  static final Option FROM_RIAK =
      new Option(
          "--from-riak", "HOST:PORT", "In place of FILE: the Protocol Buffers port of a Riak.");
  static final Option TYPES =
      Option.repeated(
          "--type",
          "TYPE",
          "Type of the bucket for rows. Of an export: only this type. Of Riak: this type too.");
  static final Option BUCKETS =
      Option.repeated(
          "--bucket", "BUCKET", "Bucket for rows. Of an export or Riak: only this bucket.");
  static final Option KEY =
      Option.repeated(
          "--key",
          "COLUMN",
          "Column, field or path (a.b) with the key of a row. Several are joined by colons.");
  static final Option INDEX =
      Option.repeated(
          "--index",
          "COLUMN[:KIND]",
          "Index the rows by this column. KIND is bin (default), int, or the name of the"
              + " index, such as age_int.");
  static final Option NUMBER =
      Option.repeated(
          "--number", "COLUMN", "Store this column as a number, and an empty cell as null.");
  static final Option BOOLEAN =
      Option.repeated(
          "--boolean",
          "COLUMN",
          "Store this column as true or false; also from yes, no, t, f, 1 and 0.");
  static final Option DECLARE =
      Option.repeated(
          "--declare",
          "COLUMN[:KIND]",
          "Like --index, but the bucket declares the index, so later writes need no entries. KIND can also be num or text.");
  static final Option FORMAT = new Option("--format", "csv|json", "Default: by name and content.");
  static final Option ENCODING =
      new Option("--encoding", "NAME", "For example windows-1252 (default: UTF-8 or UTF-16).");
  static final Option SEPARATOR =
      new Option(
          "--separator", "CHAR", "CSV: one character, or tab (default: that of the header).");
  static final Option HEADER_LINE =
      new Option(
          "--header-line",
          "N",
          "CSV: line of the header; 0: none (default: the first with the named columns).");
  static final Option COLUMNS =
      new Option(
          "--columns",
          "A,B,C",
          "CSV: names of all columns. Add --header-line, unless the header has these names.");
  static final Option RAGGED =
      Option.flag("--ragged", "CSV: rows can lack empty cells at their end, or have more.");
  static final Option QUOTES =
      new Option("--quotes", "on|off", "CSV: whether quotes enclose cells (default: on).");
  static final Option ESCAPE =
      new Option(
          "--escape", "backslash|none", "CSV: what escapes a quote or separator (default: none).");
  static final Option SPACES =
      new Option(
          "--spaces",
          "trim|keep",
          "CSV: spaces outside quotes (default: trim if the header has them).");
  static final Option NULL =
      new Option("--null", "TEXT", "CSV: the text of a missing value, such as NULL or NA.");
  static final Option ROWS =
      new Option("--rows", "PATH", "JSON: the array with the rows inside a document.");
  static final Option UNWRAP =
      new Option("--unwrap", "STORE", "JSON: make the typed values of dynamodb or mongodb plain.");
  static final Option NUMBER_ROWS =
      Option.flag("--number-rows", "In place of --key: the key is the number of the row, from 1.");
  static final Option INTO =
      new Option("--into", "BUCKET", "Store one bucket of an export under this name.");
  static final Option ADD_MISSING =
      Option.flag(
          "--add-missing",
          "The bucket can have keys. Store only those that it lacks, also deleted ones.");
  static final Option OVERWRITE =
      Option.flag(
          "--overwrite",
          "The bucket can have keys. Replace their values, also newer and deleted ones.");
  static final Option DRY_RUN =
      Option.flag("--dry-run", "Needs no node: show how the file is read, and what is rejected.");
  static final Option STATE =
      new Option(
          "--state",
          "DIR",
          "Keeps the position and the rejected keys. Keep it to repeat the import"
              + " (default: gramme-import).");
  static final Option RATE = new Option("--rate", "N", "At most this many keys per second.");
  static final Option VERIFY =
      Option.flag("--verify", "Write nothing: compare with the ring, and list the differences.");
  static final Option RIAK_CA = new Option("--riak-ca", "FILE", "CA of Riak's certificate.");
  static final Option RIAK_USER = new Option("--riak-user", "NAME", "User of Riak.");
  static final Option RIAK_PASSWORD =
      new Option("--riak-password-file", "FILE", "File with the password of that user.");

  static final Option TYPE =
      new Option("--type", "TYPE", "Only this type (default: all; with BUCKET, the type default).");
  static final Option OUTPUT =
      new Option(
          "-o",
          "FILE",
          "Write to this file, and pack it if it ends in .gz (default: the standard output).");

  static final Option FROM_BACKUP =
      Option.list(
          "--from-backup",
          "PATH",
          "Needs no node: read .backup files, or the newest in the backup folder of a node or ring.");
  static final Option WORK =
      new Option(
          "--work",
          "DIR",
          "With --from-backup: folder for temporary files (default: that of the system).");
  static final Option FORCE =
      Option.flag(
          "--force",
          "With --from-backup: read outdated backups that you name. The file can have deleted keys.");

  private FileCommands() {}

  public static List<Action> all() {
    return List.of(importAction(), exportAction());
  }

  private static Action importAction() {
    return Action.printing(
            "import",
            "Stores the rows of a CSV or JSON file, an export, or the keys of a running"
                + " Riak. After an interruption, the same command continues.",
            "import orders.csv --bucket orders --key id --declare customer:int",
            List.of(
                Argument.optional(
                    "FILE", "Plain or compressed with gzip; - for the standard input.")),
            (session, parsed) -> new ImportCommand(session, parsed).run())
        .withExample("import all.jsonl.gz --verify")
        .withExample("import --from-riak riak1:8087 --type carts")
        .with(BUCKETS, TYPES, KEY, NUMBER_ROWS, NUMBER, BOOLEAN, DECLARE, INDEX, INTO)
        .with(DRY_RUN, ADD_MISSING, OVERWRITE, VERIFY, STATE, RATE)
        .with(FORMAT, ENCODING, SEPARATOR, HEADER_LINE, COLUMNS, RAGGED)
        .with(QUOTES, ESCAPE, SPACES, NULL, ROWS, UNWRAP)
        .with(FROM_RIAK, RIAK_CA, RIAK_USER, RIAK_PASSWORD);
  }

  private static Action exportAction() {
    return Action.printing(
            "export",
            "Writes keys and properties as JSON Lines, with every byte, or a bucket as a table."
                + " With -o, the same command continues after an interruption.",
            "export -o all.jsonl.gz",
            List.of(Argument.any("BUCKET", "Default: all buckets with keys.")),
            (session, parsed) -> new ExportCommand(session, parsed).run())
        .withExample("export --type siblings carts")
        .withExample("export people --format csv -o people.csv")
        .withExample("export people --from-backup /var/backups/gramme -o people.jsonl")
        .with(OUTPUT, TYPE, VERIFY, FROM_BACKUP, WORK, FORCE)
        .with(FormatChoice.FORMAT, FormatChoice.SEPARATOR, FormatChoice.COLUMNS)
        .with(
            FormatChoice.KEY_COLUMN,
            FormatChoice.NULL,
            FormatChoice.KEEP_FORMULAS,
            FormatChoice.BOM);
  }
}
