package io.gramme.multijvm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The process of another program that listens on the loopback interface.
 *
 * @param log the file with its output
 */
record LocalServer(Process process, int port, Path log) implements AutoCloseable {

  /** Starts a process, and does not wait. */
  static LocalServer start(String name, ProcessBuilder command, int port) throws IOException {
    Path log = Files.createDirectories(Path.of("target", "servers")).resolve(name + ".log");
    Process process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    return new LocalServer(process, port, log);
  }

  /** Whether a port accepts connections. */
  static boolean isOpen(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  void awaitListening() {
    Waiting.that("the program of " + log + " listens")
        .untilOrFailing(() -> isOpen(port), "it has ended; see " + log, () -> !process.isAlive());
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
