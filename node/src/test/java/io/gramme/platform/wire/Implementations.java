package io.gramme.platform.wire;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds classes of this module by their type, many times faster than ArchUnit. */
public final class Implementations {

  private static final String EXTENSION = ".class";

  private Implementations() {}

  /** Returns the names of all classes that implement an interface. */
  public static Set<String> of(Class<?> type) throws IOException, ReflectiveOperationException {
    Path root = root(type);
    Set<String> found = new TreeSet<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        String path = root.relativize(file).toString();
        if (!path.endsWith(EXTENSION) || path.endsWith("-info" + EXTENSION)) continue;
        String name = path.substring(0, path.length() - EXTENSION.length());
        Class<?> each = Class.forName(name.replace('/', '.'), false, type.getClassLoader());
        if (type.isAssignableFrom(each) && !each.isInterface()) found.add(each.getName());
      }
    }
    return found;
  }

  private static Path root(Class<?> type) throws IOException {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }
}
