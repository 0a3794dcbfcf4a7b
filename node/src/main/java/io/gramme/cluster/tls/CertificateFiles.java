package io.gramme.cluster.tls;

import io.gramme.config.SettingRefusedException;
import io.gramme.config.TextFile;
import io.gramme.core.model.Blob;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The content of {@code gramme.tls.dir} at one time. Its methods throw a {@link
 * SettingRefusedException} with the file and the reason if a file is invalid.
 *
 * @param folder the directory
 * @param contents the bytes by file name, without missing files
 */
record CertificateFiles(Path folder, Map<String, Blob> contents) {

  static final String KEY = "node.key";
  static final String CERTIFICATE = "node.pem";
  static final String AUTHORITIES = "ca.pem";
  static final String REVOKED = "revoked";

  private static final int MAX_BYTES = 1 << 20;
  private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{64}");

  CertificateFiles {
    contents = Map.copyOf(contents);
  }

  /** Reads all files. */
  static CertificateFiles read(Path folder) {
    Map<String, Blob> contents = new HashMap<>();
    for (String name : List.of(KEY, CERTIFICATE, AUTHORITIES, REVOKED)) {
      Path file = folder.resolve(name);
      if (!Files.notExists(file))
        contents.put(name, checked(() -> Blob.wrap(TextFile.bytesOf(file, MAX_BYTES))));
    }
    return new CertificateFiles(folder, contents);
  }

  /** The certificates in a file, at least one. */
  List<X509Certificate> certificates(String name) {
    return checked(() -> pem(name).certificates());
  }

  /** The private key of the first certificate in {@link #CERTIFICATE}. */
  PrivateKey key() {
    return checked(() -> pem(KEY).privateKeyOf(pem(CERTIFICATE)));
  }

  private Pem pem(String name) {
    if (!contents.containsKey(name)) throw refused(name, "is missing");
    return Pem.of(folder.resolve(name), contents.get(name));
  }

  private static <T> T checked(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException e) {
      throw new SettingRefusedException(e.getMessage());
    }
  }

  /** The SHA-256 fingerprints of revoked certificates: 64 hexadecimal digits each. */
  Set<String> revoked() {
    Set<String> all = new HashSet<>();
    TextFile file =
        new TextFile(
            folder.resolve(REVOKED).toString(), contents.getOrDefault(REVOKED, Blob.EMPTY));
    for (String line : checked(file::textWithReplacements).lines().map(String::strip).toList()) {
      if (line.isEmpty() || line.startsWith("#")) continue;
      // openssl prints "sha256 Fingerprint=AB:CD…".
      String digits =
          line.substring(line.indexOf('=') + 1).replace(":", "").trim().toLowerCase(Locale.ROOT);
      if (!FINGERPRINT.matcher(digits).matches())
        throw refused(REVOKED, "has a line that is not a SHA-256 fingerprint: " + line);
      all.add(digits);
    }
    return all;
  }

  SettingRefusedException refused(String name, String reason) {
    return new SettingRefusedException(folder.resolve(name) + " " + reason);
  }
}
