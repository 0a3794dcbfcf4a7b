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
 * @param contents the bytes by file, without missing files
 */
record CertificateFiles(CertificatePaths paths, Map<Path, Blob> contents) {

  private static final int MAX_BYTES = 1 << 20;
  private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{64}");

  CertificateFiles {
    contents = Map.copyOf(contents);
  }

  /** Reads all files. */
  static CertificateFiles read(CertificatePaths paths) {
    Map<Path, Blob> contents = new HashMap<>();
    for (Path file :
        List.of(paths.key(), paths.certificate(), paths.authorities(), paths.revoked())) {

      if (!Files.notExists(file))
        contents.put(file, checked(() -> Blob.wrap(TextFile.bytesOf(file, MAX_BYTES))));
    }
    return new CertificateFiles(paths, contents);
  }

  /** The certificates in a file, at least one. */
  List<X509Certificate> certificates(Path file) {
    return checked(() -> pem(file).certificates());
  }

  /** The private key of the node's certificate. */
  PrivateKey key() {
    return checked(() -> pem(paths.key()).privateKeyOf(pem(paths.certificate())));
  }

  private Pem pem(Path file) {
    if (!contents.containsKey(file)) throw refused(file, "is missing");
    return Pem.of(file, contents.get(file));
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
            paths.revoked().toString(), contents.getOrDefault(paths.revoked(), Blob.EMPTY));
    for (String line : checked(file::textWithReplacements).lines().map(String::strip).toList()) {
      if (line.isEmpty() || line.startsWith("#")) continue;
      // openssl prints "sha256 Fingerprint=AB:CD…".
      String digits =
          line.substring(line.indexOf('=') + 1).replace(":", "").trim().toLowerCase(Locale.ROOT);
      if (!FINGERPRINT.matcher(digits).matches())
        throw refused(paths.revoked(), "has a line that is not a SHA-256 fingerprint: " + line);
      all.add(digits);
    }
    return all;
  }

  SettingRefusedException refused(Path file, String reason) {
    return new SettingRefusedException(file + " " + reason);
  }
}
