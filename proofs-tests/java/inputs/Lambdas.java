// made safe; tooFar violation 27; shifted violation 31; sameEachTime safe; ordered safe; reversed violation 43; built violation 47; given violation 52

import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/** A final field holds the lambda that each constructor puts there. */
class Lambdas {
  private interface Order {
    int of(int a, int b);

    default int against(int a, int b) {
      return of(b, a);
    }
  }

  int by;
  private final Supplier<int[]> maker = () -> new int[4];
  private final IntUnaryOperator shift = n -> n + by;
  private final Order order = Integer::compare;
  private final Supplier<Lambdas> another = Lambdas::new;

  int made() {
    return maker.get()[3];
  }

  int tooFar() {
    return maker.get()[4];
  }

  int shifted() {
    return 1 / shift.applyAsInt(7);
  }

  void sameEachTime() {
    assert shift == shift && shift.applyAsInt(0) == by;
  }

  void ordered() {
    assert order.of(1, 2) < 0;
  }

  void reversed() {
    assert order.against(1, 2) < 0;
  }

  int built() {
    return 1 / another.get().shift.applyAsInt(0);
  }

  void given(IntUnaryOperator other) {
    if (other == null || other == shift) return;
    assert other.applyAsInt(1) - other.applyAsInt(0) == shift.applyAsInt(1) - by;
  }
}
