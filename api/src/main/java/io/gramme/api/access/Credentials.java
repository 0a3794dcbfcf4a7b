package io.gramme.api.access;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** What a client has sent to prove that it is a user. */
public sealed interface Credentials {

  Credentials NONE = new None();

  /** The client has sent no name. */
  record None() implements Credentials {}

  /** The name of a user, and its secret or password. */
  record Given(String name, String secret) implements Credentials {

    /** Keeps the secret out of logs. */
    @Override
    public String toString() {
      return "Credentials";
    }
  }

  /** The name or the secret has another encoding, as some libraries send. */
  record NotUtf8() implements Credentials {}

  /** The port cannot find a name and a secret in what the client has sent. */
  record Malformed() implements Credentials {}

  /** Decodes a name and a secret. */
  static Credentials of(byte[] name, byte[] secret) {
    try {
      return new Given(text(name), text(secret));
    } catch (CharacterCodingException malformed) {
      return new NotUtf8();
    }
  }

  /** With replaced bytes, different passwords would be the same. */
  private static String text(byte[] bytes) throws CharacterCodingException {
    return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
  }
}
