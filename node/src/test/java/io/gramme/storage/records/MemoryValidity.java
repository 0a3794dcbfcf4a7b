package io.gramme.storage.records;

import io.gramme.storage.files.DurableFile;
import java.nio.file.Path;

/** Creates a {@link StartValidity} for stores that only read it. */
public final class MemoryValidity {

  private static final DurableFile NO_FILE =
      new DurableFile(Path.of("there-is-no-such-folder/file"));

  private MemoryValidity() {}

  /**
   * @param invalidStart the last invalid start; 0 if there is none
   */
  public static StartValidity after(int invalidStart, int startCount) {
    return new StartValidity(NO_FILE, startCount, invalidStart);
  }
}
