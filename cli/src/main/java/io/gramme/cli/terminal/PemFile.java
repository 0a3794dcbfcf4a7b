package io.gramme.cli.terminal;

import io.gramme.cluster.tls.Pem;
import io.gramme.config.TextFile;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.FileOwner;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * A file with a private key or with certificates, in the text format PEM. Only the owner can read a
 * new key, and all users new certificates. The methods that read it throw an {@link
 * IllegalArgumentException} if it cannot be read, or has another format.
 *
 * @param path the path of the file
 */
public record PemFile(Path path) {

  public List<X509Certificate> certificates() {
    return content().certificates();
  }

  /** Reads the private key of the first certificate in another file. */
  public PrivateKey privateKeyOf(PemFile chain) {
    return content().privateKeyOf(chain.content());
  }

  private Pem content() {
    return Pem.of(path, TextFile.read(path).content());
  }

  public void write(PrivateKey key) throws IOException {
    replace(Pem.textOf(key));
  }

  public void write(List<X509Certificate> certificates) throws IOException, CertificateException {
    replace(Pem.textOf(certificates));
    OwnerOnly.shareForReading(path);
  }

  /** The node must still read a file that root has replaced. */
  private void replace(String text) throws IOException {
    Optional<FileOwner> before = exists() ? FileOwner.of(path) : Optional.empty();
    new DurableFile(path).replace(text);
    Optional<FileOwner> after = FileOwner.of(path);
    if (before.isPresent() && !before.equals(after) && after.orElseThrow().isRoot())
      before.get().receive(path);
  }

  public boolean exists() {
    return Files.exists(path);
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
