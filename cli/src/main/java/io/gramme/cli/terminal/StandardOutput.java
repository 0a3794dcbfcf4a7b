package io.gramme.cli.terminal;

import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file or pipe behind the standard output of this process. */
public final class StandardOutput {

  private static final Path PATH = Path.of("/dev/stdout");
  private static final int FILE_TYPE_BITS = 0xF000;
  private static final int PIPE = 0x1000;

  private StandardOutput() {}

  /** A reader that closes its pipe, as head does, has received all that it needs. */
  public static boolean isPipe() {
    try {
      int mode = (int) Files.getAttribute(PATH, "unix:mode");
      return (mode & FILE_TYPE_BITS) == PIPE;
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /** Writes the flushed output to the disk, if it goes to a file. */
  public static void sync() throws IOException {
    if (Files.isRegularFile(PATH)) FileDescriptor.out.sync();
  }
}
