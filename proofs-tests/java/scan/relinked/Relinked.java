// SPDX-License-Identifier: Apache-2.0
import java.util.function.IntSupplier;

/** All entries run Shared.total(). Those of other classes must initialize Relinked there. */
public final class Relinked {
  static final int BASE = Integer.signum(5) + 6;

  public static void first() {
    assert Shared.total() == 8;
  }
}

final class Shared {
  static int total() {
    IntSupplier one = () -> 1;
    return Relinked.BASE + one.getAsInt();
  }
}

final class Other {
  static void total() {
    assert Shared.total() == 8;
  }

  static void wrong() {
    assert Shared.total() == 1;
  }
}
