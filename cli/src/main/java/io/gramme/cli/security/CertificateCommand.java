package io.gramme.cli.security;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.terminal.PemFile;
import io.gramme.cli.terminal.Program;
import io.gramme.cluster.tls.CertificateKind;
import io.gramme.cluster.tls.CertificateSubject;
import io.gramme.core.model.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.hc.core5.http.HttpStatus;

/** The command that creates a certificate authority, and certificates for nodes and users. */
public final class CertificateCommand {

  private static final String AUTHORITY = "ca";
  private static final String DEFAULT_FOLDER = "certificates";
  private static final int AUTHORITY_DAYS = 3650;
  private static final int SUBJECT_DAYS = 365;
  private static final int MAX_DAYS = 36_500;

  private static final Option ADDRESS =
      Option.list(
          "--address",
          "HOST",
          "Names and IP addresses under which clients reach the node. Those of the loopback"
              + " interface are always in its certificate.");
  private static final Option DAYS =
      new Option("--days", "N", "Validity in days (default: 365; of the CA 3650).");
  private static final Option FOLDER =
      new Option("--dir", "DIR", "Folder of the CA (default: certificates).");
  private static final Option REPLACE =
      Option.flag(
          "--replace",
          "Replace an existing key. A node keeps its names, and --address adds more. After a new"
              + " CA, ca.pem also contains the previous one.");

  private CertificateCommand() {}

  public static Action action() {
    return Action.of(
            "cert",
            "Creates a certificate authority (CA), and certificates for nodes and users. It needs"
                + " no node.",
            "cert ca",
            List.of(
                Argument.one("ca|node|user", "The CA first, then a certificate for each node."),
                Argument.optional("NAME", "Id of the node, or name of the user.")),
            CertificateCommand::create,
            CertificateCommand::lines)
        .withExample("cert node n1 --address h1 10.0.0.11")
        .withExample("cert user shop")
        .with(ADDRESS, DAYS, FOLDER, REPLACE);
  }

  private static NodeResponse create(NodeSession session, ParsedArguments parsed) {
    Path folder = Path.of(parsed.option(FOLDER.name()).orElse(DEFAULT_FOLDER));
    CertificateAuthority authority = new CertificateAuthority(folder);
    try {
      return parsed.first().equals(AUTHORITY)
          ? createAuthority(authority, parsed)
          : issue(authority, subject(parsed), parsed);
    } catch (IOException | GeneralSecurityException e) {
      return NodeResponse.text(
          HttpStatus.SC_CONFLICT, "no certificate was created in " + folder + ": " + e);
    }
  }

  private static CertificateSubject subject(ParsedArguments parsed) {
    boolean isNode = parsed.first().equals(CertificateKind.NODE.label());
    boolean isUser = parsed.first().equals(CertificateKind.USER.label());
    if (!isNode && !isUser || parsed.arguments().size() < 2)
      throw new IllegalArgumentException("cert ca, cert node NAME, or cert user NAME");
    if (isNode) return CertificateSubject.node(parsed.second(), parsed.list(ADDRESS));
    rejectAddresses(parsed);
    return CertificateSubject.user(parsed.second());
  }

  private static void rejectAddresses(ParsedArguments parsed) {
    if (parsed.has(ADDRESS.name()))
      throw new IllegalArgumentException("only the certificate of a node has an --address");
  }

  private static NodeResponse createAuthority(
      CertificateAuthority authority, ParsedArguments parsed)
      throws IOException, GeneralSecurityException {
    if (parsed.arguments().size() > 1)
      throw new IllegalArgumentException("cert ca has no name, not " + parsed.second());
    rejectAddresses(parsed);
    int days = days(parsed, AUTHORITY_DAYS);
    if (isKept(authority.key(), parsed)) return refusal(authority.key());
    return result(
        authority.create(days),
        "Keep " + authority.key() + " secret and away from the nodes.",
        "Next, for each node: " + Program.NAME + " cert node NAME --address HOST");
  }

  private static NodeResponse issue(
      CertificateAuthority authority, CertificateSubject subject, ParsedArguments parsed)
      throws IOException, GeneralSecurityException {
    int days = days(parsed, SUBJECT_DAYS);
    if (!authority.key().exists())
      throw new IllegalArgumentException(
          "there is no "
              + authority.key()
              + ": run "
              + Program.NAME
              + " cert ca first, or name the folder of the CA with --dir");
    PemFile key = authority.keyOf(subject);
    if (isKept(key, parsed)) return refusal(key);
    boolean isNode = subject.kind() == CertificateKind.NODE;
    CertificateSubject named = isNode ? authority.withEarlierHosts(subject) : subject;
    CertificateAuthority.Issued issued = authority.issue(named, days);
    return isNode
        ? result(
            issued,
            hostsOf(named) + " Copy this folder to the host of " + subject.name() + ".",
            "Next: set gramme.tls.dir to the copy, and restart the node. A node that has a"
                + " certificate reads new files by itself.")
        : result(
            issued,
            "Clients identify themselves as " + subject.name() + " with user.key and user.pem.",
            "They trust the nodes by ca.pem.");
  }

  /** The command has no settings of the node, so the operator must compare the address. */
  private static String hostsOf(CertificateSubject node) {
    List<Host> others = new ArrayList<>(node.hosts());
    others.removeAll(CertificateSubject.node(node.name(), List.of()).hosts());
    if (others.isEmpty())
      return "It is valid only on loopback. For other hosts, add the advertised address of the node"
          + " with --replace --address HOST.";
    return "It is valid on loopback and for %s, which must include the advertised address."
        .formatted(others.stream().map(Host::text).collect(Collectors.joining(", ")));
  }

  private static boolean isKept(PemFile key, ParsedArguments parsed) {
    return key.exists() && !parsed.has(REPLACE.name());
  }

  private static NodeResponse refusal(PemFile key) {
    return NodeResponse.text(
        HttpStatus.SC_CONFLICT,
        key + " exists. To replace it with a new key, add " + REPLACE.name());
  }

  private static NodeResponse result(CertificateAuthority.Issued issued, String done, String next) {
    return NodeResponse.of(
        NodeSession.document(
            "folder",
            issued.folder().toString(),
            "expires",
            issued.expiry().toString(),
            "done",
            done,
            "next",
            next));
  }

  private static List<String> lines(JsonNode tree) {
    return List.of(
        "Created in %s, valid until %s."
            .formatted(tree.path("folder").asText(), tree.path("expires").asText()),
        tree.path("done").asText(),
        tree.path("next").asText());
  }

  private static int days(ParsedArguments parsed, int defaultDays) {
    String text = parsed.option(DAYS.name()).orElse(String.valueOf(defaultDays));
    int days = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
    if (days >= 1 && days <= MAX_DAYS) return days;
    throw new IllegalArgumentException("--days is a number from 1 to 36500, not " + text);
  }
}
