package io.gramme.api.access;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One kind of event in the audit log, without its time. Empty texts are omitted.
 *
 * @param user the name of the sender
 * @param by how the sender has proved it: {@code secret}, {@code certificate} or {@code operator}
 * @param address of the connection
 * @param isEncrypted whether the request was protected on the network
 * @param path of an administrative request; empty for others, whose path contains keys
 * @param needs the necessary permissions
 * @param on their scope
 * @param change the content of an administrative request, without secrets
 * @param outcome whether the request was performed
 * @param status of the response; another port has the number that HTTP would send
 */
record AuditEntry(
    String user,
    String by,
    String address,
    boolean isEncrypted,
    String method,
    String path,
    String needs,
    String on,
    String change,
    Outcome outcome,
    int status) {

  /** The result of an access check. */
  enum Outcome {
    ALLOWED("allowed"),
    REFUSED("refused"),
    /** The level {@code watch} allowed the request, and {@code enforce} would reject it. */
    WOULD_REFUSE("would refuse");

    private final String text;

    Outcome(String text) {
      this.text = text;
    }
  }

  /** The fields of a line in the log. */
  Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    put(fields, "user", user);
    put(fields, "by", by);
    fields.put("address", address);
    fields.put("tls", isEncrypted);
    fields.put("method", method);
    put(fields, "path", path);
    put(fields, "needs", needs);
    put(fields, "on", on);
    put(fields, "change", change);
    fields.put("outcome", outcome.text);
    fields.put("status", status);
    return fields;
  }

  private static void put(Map<String, Object> fields, String name, String text) {
    if (!text.isEmpty()) fields.put(name, text);
  }
}
