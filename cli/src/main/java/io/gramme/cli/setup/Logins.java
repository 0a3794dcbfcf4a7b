package io.gramme.cli.setup;

import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.LocalFile;
import io.gramme.cluster.access.Password;
import io.gramme.cluster.access.Secret;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Reads the secrets and passwords that a set-up file names.
 *
 * @param folder the folder of the file, where relative paths begin
 * @param variables the environment
 */
record Logins(Path folder, Map<String, String> variables, Console console) {

  static final List<String> FIELDS =
      List.of("secret_file", "secret_env", "password_file", "password_env");

  /** A secret or a password. */
  record Login(boolean isSecret, String text) {

    /** The name of its field in a request. */
    String kind() {
      return isSecret ? "secret" : "password";
    }

    @Override
    public String toString() {
      return kind();
    }
  }

  /**
   * @param field one of {@link #FIELDS}
   * @throws IllegalArgumentException if its login cannot be read, or a node would reject it
   */
  Login read(Field field) {
    if (Secret.isValid(field.text()) && !field.text().matches("[A-Z0-9_]+|[a-z0-9_-]+"))
      throw field.invalid(field.name() + " names where the secret is, and not the secret itself");
    boolean isSecret = field.name().startsWith("secret");
    String text = field.name().endsWith("_env") ? inVariable(field) : inFile(field);
    if (isSecret && !Secret.isValid(text.strip()))
      throw field.invalid(
          "a secret has 43 letters, digits, - and _. The command `openssl rand -base64 32 | tr +/ _- | tr -d =` prints one");
    if (!isSecret && !Password.isValid(text))
      throw field.invalid(
          "a password has 1 to " + Password.MAX_CHARACTERS + " characters, without line breaks");
    return new Login(isSecret, isSecret ? text.strip() : text);
  }

  private String inVariable(Field field) {
    String name = field.text();
    if (!name.matches("[A-Za-z_][\\w.-]*"))
      throw field.invalid(field.name() + " is the name of a variable, without $");
    String text = variables.getOrDefault(name, "").replaceFirst("\\R\\z", "");
    if (text.isEmpty()) throw field.invalid("the variable " + name + " is not set, or empty");
    return text;
  }

  private String inFile(Field field) {
    try {
      return LocalFile.secretIn(folder.resolve(field.text()).toString(), console);
    } catch (IllegalArgumentException e) {
      throw field.invalid(e.getMessage());
    }
  }

  @Override
  public String toString() {
    return "Logins";
  }
}
