package io.gramme.cli.copy.files;

import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.importing.Source;
import io.gramme.cli.copy.input.InputFile;
import io.gramme.cli.copy.input.InvalidFileException;
import io.gramme.cli.copy.lines.LastProperties;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.core.model.Bucket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The items of a file in any format. */
final class FileSource implements Source {

  /** One pass over the items of a file. */
  interface Items {
    Optional<Item> next();

    /** See {@link Source#declaredTypes}. */
    default List<Item.Properties> declaredTypes(LastProperties last) {
      return List.of();
    }

    /** Sentences on how the file is read. */
    default List<String> form() {
      return List.of();
    }

    /** The end of the fingerprint; empty if all versions read the same items from the file. */
    default String reading() {
      return "";
    }

    /** See {@link Source#declaredIndexes}. */
    default Map<Bucket, Map<String, String>> declaredIndexes() {
      return Map.of();
    }

    /** See {@link Source#notes}. */
    default List<String> notes() {
      return List.of();
    }
  }

  private final InputFile file;
  private final long size;
  private final String fingerprint;
  private final LastProperties last;
  private final Items items;

  private FileSource(InputFile file, String fingerprint, LastProperties last, Items items) {
    this.file = file;
    this.size = file.size();
    this.fingerprint = fingerprint;
    this.last = last;
    this.items = items;
  }

  /**
   * Checks the encoding of the whole file, so that a wrong one stores nothing. The source closes
   * the file.
   *
   * @param options all options that affect the items
   */
  static FileSource open(InputFile file, String options, Console console, Supplier<Items> items) {
    ProgressMeter meter = console.meter();
    try {
      long size = file.size();
      LastProperties last = new LastProperties();
      Consumer<String> onPart =
          part -> {
            last.add(part);
            meter.show("checking", file.position(), size, ProgressBar.BYTES);
          };
      String fingerprint = file.check(onPart) + options;
      meter.end();
      return new FileSource(file, fingerprint, last, items.get());
    } catch (RuntimeException e) {
      meter.end();
      file.close();
      throw e;
    }
  }

  /** Sentences on how the file is read. */
  List<String> form() {
    return items.form();
  }

  @Override
  public String name() {
    return file.name();
  }

  @Override
  public Optional<String> fingerprint() {
    return Optional.of(fingerprint + items.reading());
  }

  @Override
  public List<Item.Properties> declaredTypes() {
    return items.declaredTypes(last);
  }

  @Override
  public Optional<Item> next() {
    try {
      return items.next();
    } catch (InvalidFileException e) {
      throw new StoppedException(Exit.REFUSED, e.getMessage());
    }
  }

  @Override
  public Map<Bucket, Map<String, String>> declaredIndexes() {
    return items.declaredIndexes();
  }

  @Override
  public List<String> notes() {
    return items.notes();
  }

  @Override
  public Optional<ProgressBar> progress() {
    return Optional.of(new ProgressBar(Math.min(file.position(), size), size, ProgressBar.BYTES));
  }

  @Override
  public void close() {
    file.close();
  }
}
