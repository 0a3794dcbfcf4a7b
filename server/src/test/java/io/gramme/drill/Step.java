package io.gramme.drill;

/**
 * One step of a run. Its text is like {@code backup/keep-1/a/17}.
 *
 * @param site the name of the site at whose ring it begins
 * @param number the seed of its further choices, such as keys and members
 */
record Step(Kind kind, String variant, String site, int number) {

  Step {
    if (!kind.variants.contains(variant))
      throw new IllegalArgumentException(kind + " has the variants " + kind.variants);
    if (!site.matches("[ab]")) throw new IllegalArgumentException("the sites are a and b");
  }

  static Step parse(String text) {
    String[] parts = text.split("/");
    if (parts.length != 4)
      throw new IllegalArgumentException(text + " is not like backup/keep-1/a/17");
    return new Step(Kind.parse(parts[0]), parts[1], parts[2], Integer.parseInt(parts[3]));
  }

  @Override
  public String toString() {
    return kind + "/" + variant + "/" + site + "/" + number;
  }
}
