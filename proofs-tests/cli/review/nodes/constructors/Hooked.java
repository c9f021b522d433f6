// SPDX-License-Identifier: Apache-2.0
// A constructor that registers a lambda that holds it and may refuse its argument.
import java.util.function.Supplier;

public final class Hooked {
  static Supplier<Hooked> hook;
  private int size;

  boolean valid() { return size > 0; }

  public Hooked(boolean listed, int size) {
    if (listed) hook = () -> this;
    if (size <= 0) throw new IllegalArgumentException();
    this.size = size;
  }
}
