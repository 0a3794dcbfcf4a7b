package io.gramme.cluster.tls;

import io.gramme.core.model.NodeId;
import java.io.IOException;

/** Supplies the certificate of a node: from the files of an own CA, or from the ring key. */
sealed interface CertificateSource permits CertificateFolder, RingSigner {

  NodeCertificate certificate();

  /** The files that have the certificate. */
  CertificatePaths paths();

  /**
   * Begins a start of the node, which has locked its data directory.
   *
   * @throws io.gramme.config.SettingRefusedException if the certificate belongs to another node
   */
  void begin(NodeId self);

  /**
   * Replaces the certificate if that is due. One thread calls it, every few seconds.
   *
   * @throws io.gramme.config.SettingRefusedException if a file is invalid; nothing changes then
   */
  void check() throws IOException;
}
