package io.gramme.cluster.ringstate;

import java.util.Optional;

/** Explains why a node and this one cannot be in one ring. */
public interface CertificateProblems {

  /**
   * The problem that the last request to a node showed, as a clause for operators: only one of the
   * two has a certificate, or one does not accept that of the other. Empty without such a problem,
   * and after some seconds.
   */
  default Optional<String> certificateProblem(String hostAndPort) {
    return Optional.empty();
  }
}
