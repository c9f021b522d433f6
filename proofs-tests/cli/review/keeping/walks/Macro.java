// SPDX-License-Identifier: Apache-2.0
import java.util.List;
import java.util.RandomAccess;

// The method takes any list with fast access. No call fails.
public class Macro {
  public static final class Op {
    public Op() {}
  }

  public <C extends RandomAccess & List<Op>> int length(C ops) {
    return ops.size();
  }
}
