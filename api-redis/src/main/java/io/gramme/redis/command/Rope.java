package io.gramme.redis.command;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * An immutable list whose changed copies share its elements (ropes, Boehm et al. 1995). It is an
 * AVL tree of runs: parts of the lists that it has received. A lookup or a change takes logarithmic
 * time, and reads no other element.
 */
abstract sealed class Rope<T> extends AbstractList<T> implements RandomAccess {

  /** A view of a list that never changes. */
  static <T> Rope<T> of(List<T> elements) {
    return new Run<>(elements, 0, elements.size());
  }

  /** A copy with other elements in place of those from {@code from} to before {@code to}. */
  abstract Rope<T> spliced(int from, int to, List<T> others);

  /** The number of elements that pass a test. They must precede all others. */
  abstract int countWhile(Predicate<T> test);

  /** Passes the runs in their order. None is empty. */
  abstract void forEachRun(Consumer<List<T>> action);

  abstract int height();

  /** The first element, in constant time. */
  abstract T first();

  private static <T> Rope<T> joined(Rope<T> left, Rope<T> right) {
    if (left.isEmpty()) return right;
    if (right.isEmpty()) return left;
    if (left.height() > right.height() + 1 && left instanceof Pair<T> high)
      return balanced(high.left, joined(high.right, right));
    if (right.height() > left.height() + 1 && right instanceof Pair<T> high)
      return balanced(joined(left, high.left), high.right);
    return new Pair<>(left, right);
  }

  /** The heights differ by at most two. */
  private static <T> Rope<T> balanced(Rope<T> left, Rope<T> right) {
    if (left.height() > right.height() + 1 && left instanceof Pair<T> high)
      return high.right.height() > high.left.height() && high.right instanceof Pair<T> inner
          ? new Pair<>(new Pair<>(high.left, inner.left), new Pair<>(inner.right, right))
          : new Pair<>(high.left, new Pair<>(high.right, right));
    if (right.height() > left.height() + 1 && right instanceof Pair<T> high)
      return high.left.height() > high.right.height() && high.left instanceof Pair<T> inner
          ? new Pair<>(new Pair<>(left, inner.left), new Pair<>(inner.right, high.right))
          : new Pair<>(new Pair<>(left, high.left), high.right);
    return new Pair<>(left, right);
  }

  private static final class Run<T> extends Rope<T> {

    private final List<T> source;
    private final int start;
    private final int end;

    Run(List<T> source, int start, int end) {
      this.source = source;
      this.start = start;
      this.end = end;
    }

    @Override
    public int size() {
      return end - start;
    }

    @Override
    public T get(int index) {
      return source.get(start + Objects.checkIndex(index, size()));
    }

    @Override
    Rope<T> spliced(int from, int to, List<T> others) {
      return joined(
          joined(new Run<>(source, start, start + from), Rope.of(others)),
          new Run<>(source, start + to, end));
    }

    @Override
    int countWhile(Predicate<T> test) {
      int low = start;
      int high = end;
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (test.test(source.get(middle))) low = middle + 1;
        else high = middle;
      }
      return low - start;
    }

    @Override
    void forEachRun(Consumer<List<T>> action) {
      if (!isEmpty()) action.accept(this);
    }

    @Override
    int height() {
      return 0;
    }

    @Override
    T first() {
      return source.get(start);
    }
  }

  /** Two parts that are not empty. */
  private static final class Pair<T> extends Rope<T> {

    private final Rope<T> left;
    private final Rope<T> right;
    private final T first;
    private final int size;
    private final int height;

    Pair(Rope<T> left, Rope<T> right) {
      this.left = left;
      this.right = right;
      this.first = left.first();
      this.size = left.size() + right.size();
      this.height = 1 + Math.max(left.height(), right.height());
    }

    @Override
    public int size() {
      return size;
    }

    @Override
    public T get(int index) {
      return index < left.size() ? left.get(index) : right.get(index - left.size());
    }

    @Override
    Rope<T> spliced(int from, int to, List<T> others) {
      int middle = left.size();
      if (to <= middle) return joined(left.spliced(from, to, others), right);
      if (from >= middle) return joined(left, right.spliced(from - middle, to - middle, others));
      return joined(left.spliced(from, middle, others), right.spliced(0, to - middle, List.of()));
    }

    @Override
    int countWhile(Predicate<T> test) {
      return test.test(right.first())
          ? left.size() + right.countWhile(test)
          : left.countWhile(test);
    }

    @Override
    void forEachRun(Consumer<List<T>> action) {
      left.forEachRun(action);
      right.forEachRun(action);
    }

    @Override
    int height() {
      return height;
    }

    @Override
    T first() {
      return first;
    }
  }
}
