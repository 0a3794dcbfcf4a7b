package io.gramme.core.model;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * The version of a build of this program.
 *
 * @param number the version in the POM, for example {@code 0.1.0}
 * @param commit the first digits of the Git commit; empty if the sources were built without Git
 */
public record BuildVersion(String number, String commit) {

  /** The version of this build. The build writes it into the file. */
  public static final BuildVersion OURS = read("version.properties");

  private static BuildVersion read(String file) {
    Properties properties = new Properties();
    try (InputStream in = BuildVersion.class.getResourceAsStream(file)) {
      properties.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException("a file that is part of the program", e);
    }
    return new BuildVersion(properties.getProperty("version"), properties.getProperty("commit"));
  }

  /** The number with the commit, for example {@code 0.1.0 (14fe60f)}. */
  @Override
  public String toString() {
    return commit.isEmpty() ? number : number + " (" + commit + ")";
  }
}
