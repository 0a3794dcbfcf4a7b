package io.gramme.http.architecture;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import scala.reflect.ScalaLongSignature;
import scala.reflect.ScalaSignature;

/**
 * Finds what is {@code private[...]} in Scala 2. The class file calls it public, and only the
 * signature of its outermost class has the restriction. Scala's own reflection cannot load all of
 * Pekko's classes.
 *
 * <p>A signature is a list of entries that refer to each other by number. That of a class or member
 * has name, owner, flags, the scope of {@code private[...]} if it has one, and type.
 */
final class ScalaVisibility {

  private static final int CLASS = 6;
  private static final int MEMBER = 8;

  /** Entries with greater tags are types. */
  private static final int LAST_SYMBOL = 10;

  private static final long PROTECTED = 1 << 3;
  private static final long OBJECT = 1 << 10;
  private static final Map<String, Map<String, Boolean>> BY_FILE = new ConcurrentHashMap<>();

  private record Entry(int tag, byte[] bytes) {}

  /** A class or member, with its name in Java. */
  private record Symbol(String name, boolean isPrivate) {}

  private final List<Entry> entries = new ArrayList<>();

  private ScalaVisibility(ByteBuffer signature) {
    signature.position(2);
    for (long left = number(signature); left > 0; left--) {
      int tag = signature.get();
      byte[] bytes = new byte[(int) number(signature)];
      signature.get(bytes);
      entries.add(new Entry(tag, bytes));
    }
  }

  /** A class without a symbol of its own has the static methods of an object. */
  static boolean isPrivate(Class<?> type) {
    Map<String, Boolean> symbols = symbolsAround(type);
    return symbols.getOrDefault(nameOf(type), symbols.getOrDefault(nameOf(type) + "$", false));
  }

  /** Whether all members of this name are private. */
  static boolean isPrivate(Class<?> owner, String member) {
    return symbolsAround(owner).getOrDefault(nameOf(owner) + "." + member, false);
  }

  private static String nameOf(Class<?> type) {
    return type.getName().replaceAll(".*\\.", "");
  }

  private static Map<String, Boolean> symbolsAround(Class<?> type) {
    return BY_FILE.computeIfAbsent(type.getName().replaceAll("\\$.*", ""), ScalaVisibility::read);
  }

  private static Map<String, Boolean> read(String outermost) {
    try {
      Class<?> type = Class.forName(outermost, false, ScalaVisibility.class.getClassLoader());
      ScalaSignature whole = type.getAnnotation(ScalaSignature.class);
      ScalaLongSignature parts = type.getAnnotation(ScalaLongSignature.class);
      if (whole == null && parts == null) return Map.of();
      String text = whole != null ? whole.bytes() : String.join("", parts.bytes());
      return new ScalaVisibility(decode(text)).symbols();
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Each character has seven bits, plus one. */
  private static ByteBuffer decode(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int pending = 0;
    int bits = 0;
    for (char each : text.toCharArray()) {
      pending |= (each - 1 & 0x7F) << bits;
      bits += 7;
      if (bits < 8) continue;
      bytes.write(pending);
      pending >>>= 8;
      bits -= 8;
    }
    return ByteBuffer.wrap(bytes.toByteArray());
  }

  private Map<String, Boolean> symbols() {
    Map<String, Boolean> all = new HashMap<>();
    for (Entry entry : entries) {
      if (entry.tag() != CLASS && entry.tag() != MEMBER) continue;
      Symbol symbol = symbolOf(entry);
      all.merge(symbol.name(), symbol.isPrivate(), Boolean::logicalAnd);
    }
    return all;
  }

  private Symbol symbolOf(Entry entry) {
    ByteBuffer in = ByteBuffer.wrap(entry.bytes());
    String name = new String(next(in).bytes(), StandardCharsets.UTF_8);
    Entry owner = next(in);
    long flags = number(in);
    boolean isPrivate = next(in).tag() <= LAST_SYMBOL && (flags & PROTECTED) == 0;
    if ((flags & OBJECT) != 0) name += "$";
    if (owner.tag() != CLASS) return new Symbol(name, isPrivate);
    Symbol outer = symbolOf(owner);
    String separator = entry.tag() == MEMBER ? "." : outer.name().endsWith("$") ? "" : "$";
    return new Symbol(outer.name() + separator + name, isPrivate || outer.isPrivate());
  }

  private Entry next(ByteBuffer in) {
    return entries.get((int) number(in));
  }

  private static long number(ByteBuffer in) {
    long value = 0;
    byte next;
    do {
      next = in.get();
      value = value << 7 | next & 0x7F;
    } while (next < 0);
    return value;
  }
}
