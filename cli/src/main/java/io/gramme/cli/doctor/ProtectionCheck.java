package io.gramme.cli.doctor;

import io.gramme.cluster.tls.RingKeyFile;
import io.gramme.config.ConfigReader;
import io.gramme.config.Exposure;
import io.gramme.service.security.StoredProtection;
import java.nio.file.Files;

/** Checks whom the node serves, as its start decides it. */
record ProtectionCheck(ConfigReader gramme) {

  private static final String CHECK = "protection";

  Diagnosis diagnose() {
    Exposure exposure = Exposure.from(gramme.config());
    StoredProtection stored = new StoredProtection(gramme.path("data-dir"));
    RingKeyFile key = RingKeyFile.from(gramme);
    // Only the user of the node can read its key.
    if (key.exists() && (Files.notExists(key.path()) || Files.isReadable(key.path()))) key.read();
    return stored
        .objectionTo(exposure)
        .map(reason -> new Diagnosis(CHECK, "the node would not start", reason + "."))
        .orElseGet(() -> Diagnosis.good(CHECK, whom(exposure, stored)));
  }

  private static String whom(Exposure exposure, StoredProtection stored) {
    if (exposure.isClosed() || stored.isEnforced()) return "clients need TLS and a user";
    return exposure.isExposed()
        ? "OPEN by gramme.open: other machines read and change everything without a user"
        : "only this machine reaches the node";
  }
}
