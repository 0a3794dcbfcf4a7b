package io.gramme.soak.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A history on disk, with one JSON object per line, and the clock of its spans. Thread-safe. */
public final class HistoryFile implements Closeable {

  private static final ObjectMapper JSON =
      new ObjectMapper()
          .enable(
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);

  private final Writer out;
  private final long startNanos = System.nanoTime();

  /** Creates the file. */
  public HistoryFile(Path file) throws IOException {
    out = Files.newBufferedWriter(file);
  }

  /**
   * Reads all entries of a file.
   *
   * @throws IOException also if a line is not an entry
   */
  public static List<Entry> read(Path file) throws IOException {
    List<Entry> entries = new ArrayList<>();
    try (BufferedReader in = Files.newBufferedReader(file)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        Entry entry = JSON.readValue(line, Entry.class);
        if (entry == null) throw notAnEntry(entries.size() + 1);
        entries.add(entry);
      }
    } catch (JsonProcessingException e) {
      throw notAnEntry(entries.size() + 1);
    }
    return entries;
  }

  private static IOException notAnEntry(int line) {
    return new IOException("line " + line + " is not an entry of a history");
  }

  /** Appends an entry. It is in the file even if this process is killed afterwards. */
  public synchronized void append(Entry entry) {
    try {
      out.write(JSON.writeValueAsString(entry) + "\n");
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The microseconds since the creation of the file. */
  public long nowMicros() {
    return (System.nanoTime() - startNanos) / 1000;
  }

  /** The span from an earlier time until now. */
  public Span since(long beginMicros) {
    return new Span(beginMicros, nowMicros());
  }

  @Override
  public synchronized void close() throws IOException {
    out.close();
  }
}
