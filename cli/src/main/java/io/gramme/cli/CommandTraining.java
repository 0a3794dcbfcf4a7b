package io.gramme.cli;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Runs the usual commands once, with a server in this process, so that the JVM can list the classes
 * that they need ({@code -XX:DumpLoadedClassList}).
 */
public final class CommandTraining {

  private static final String OBJECT = "{\"epoch\":1,\"nodes\":[{}],\"history\":[{}]}";
  private static final String LIST = "[{}]";
  private static final List<String> COMMANDS =
      List.of(
          "put a/b c", "get a/b", "get a/b --json", "status", "members", "ring", "props a", "ls");

  private CommandTraining() {}

  public static void main(String[] arguments) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          exchange.getResponseHeaders().add("Content-Type", "application/json");
          boolean isList = exchange.getRequestURI().getPath().equals("/admin/members");
          byte[] response = (isList ? LIST : OBJECT).getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, response.length);
          exchange.getResponseBody().write(response);
          exchange.close();
        });
    server.start();
    String node = " --node 127.0.0.1:" + server.getAddress().getPort();
    for (String command : COMMANDS) Gramme.run((command + node).split(" "));
    System.exit(0);
  }
}
