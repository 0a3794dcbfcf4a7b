package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gramme.client.FakeNode.Answer;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the client sends its user and secret, and what it does when a node denies access. */
class CredentialsTest {

  private static final Answer WRONG_USER = Answer.of(401, "Unauthorized");
  private static final Answer FORBIDDEN =
      Answer.of(403, "Permission denied: User 'shop' does not have 'riak_kv.put' on default/notes")
          .with("X-Gramme-Reason", "permission_denied");

  @Test
  void sendsTheCurrentSecret() {
    AtomicReference<String> secret = new AtomicReference<>("wine:1");
    try (FakeNode node = FakeNode.start().answering(FakeNode.DONE);
        GrammeClient client =
            GrammeClient.connect(
                ClientSettings.of(node.address())
                    .with(Credentials.of("shop", secret::get).allowingPlainHttp()))) {
      notes(client).put("monday", "milk");
      assertThat(user(node)).isEqualTo("shop:wine:1");
      secret.set("tea");
      notes(client).put("monday", "milk");
      assertThat(user(node)).isEqualTo("shop:tea");
    }
  }

  @Test
  void readsSecretAsItIsSavedOrNamesTheCause(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("secret");
    Endpoint node = new Endpoint("https://h1:8098");
    for (Charset encoding : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      Files.writeString(file, "\uFEFFsüß \r\n\r\n", encoding);
      assertThat(Credentials.read("shop", file).authorization(node))
          .isNotEmpty()
          .isEqualTo(Credentials.of("shop", "süß ").authorization(node));
    }
    Files.writeString(file, "s".repeat(43) + " \n");
    assertThat(Credentials.read("shop", file).authorization(node))
        .isEqualTo(Credentials.of("shop", "s".repeat(43)).authorization(node));
    Files.writeString(file, "süß", StandardCharsets.ISO_8859_1);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Credentials.read("shop", file))
        .withMessageStartingWith(file + " is not UTF-8");
  }

  private static String user(FakeNode node) {
    String header = node.headers.getFirst("Authorization");
    byte[] decoded = Base64.getDecoder().decode(header.replaceFirst("^Basic ", ""));
    return new String(decoded, StandardCharsets.UTF_8);
  }

  @Test
  void doesNotSendThemUnencrypted() {
    Credentials shop = Credentials.of("shop", "wine");
    ClientSettings plain = ClientSettings.of("h1:8098");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> plain.with(shop))
        .withMessageContaining("https://h1:8098");
    assertThat(shop.authorization(new Endpoint("h1:8098"))).isEmpty();
    assertThat(shop.authorization(new Endpoint("https://h1:8098"))).isPresent();
    assertThat(plain.with(shop.allowingPlainHttp()).toString()).doesNotContain("wine");
  }

  @Test
  void rejectsAMixtureOfSchemes() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClientSettings.of("https://h1:8098", "h2:8098"))
        .withMessageContaining("all seeds");
  }

  @Test
  void rejectsInvalidUserNames() {
    for (String name : new String[] {"", "shop:eu"})
      assertThatIllegalArgumentException().isThrownBy(() -> Credentials.of(name, "wine"));
  }

  @Test
  void reportsWhyAccessIsDenied() {
    try (FakeNode node = FakeNode.start();
        GrammeClient client = GrammeClient.connect(node.address())) {
      node.answering(WRONG_USER);
      assertThatExceptionOfType(InvalidCredentialsException.class)
          .isThrownBy(() -> notes(client).get("monday"))
          .matches(denied -> denied.status() == 401);
      node.answering(FORBIDDEN);
      assertThatExceptionOfType(MissingPermissionException.class)
          .isThrownBy(() -> notes(client).put("monday", "milk"))
          .withMessageContaining("riak_kv.put");
      assertThat(node.asked).hasSize(2);
    }
  }

  @Test
  void asksAnotherNodeWhenOneDoesNotKnowTheUserYet() {
    try (FakeNode late = FakeNode.start().answering(WRONG_USER);
        FakeNode current = FakeNode.start().answering(FakeNode.DONE);
        GrammeClient client = GrammeClient.connect(late.address(), current.address())) {
      int writes = 0;
      for (; late.asked.isEmpty(); writes++) notes(client).put("monday", "milk");
      assertThat(current.asked).hasSize(writes);
      current.answering(FORBIDDEN);
      assertThatExceptionOfType(RefusedRequestException.class)
          .isThrownBy(() -> notes(client).put("monday", "milk"));
    }
  }

  private static Bucket<String> notes(GrammeClient client) {
    return client.bucket("notes", Codec.text());
  }
}
