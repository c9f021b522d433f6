// SPDX-License-Identifier: Apache-2.0
import java.util.function.IntBinaryOperator;

/** The enum has a lambda, and the checker reads its arity. */
public class Calculator {
  public enum Operation {
    ADD(2, (a, b) -> a + b),
    NEGATE(1, (a, b) -> -a);
    final int arity;
    final IntBinaryOperator code;
    Operation(int arity, IntBinaryOperator code) {
      this.arity = arity;
      this.code = code;
    }
  }
  private Operation operation = Operation.ADD;
  private int given;
  public void choose(Operation next) {
    if (next == null) return;
    operation = next;
    given = 0;
  }
  public void enter() { if (given < operation.arity) given++; }
  boolean repOK() { return operation != null && given >= 0 && given <= operation.arity; }
}
