// SPDX-License-Identifier: Apache-2.0
import java.util.List;
import java.util.RandomAccess;

// A script takes any list with fast access. No call fails.
public class Script<C extends RandomAccess & List<Script.Op>> {
  public static final class Op {
    final int cost;

    public Op(int cost) {
      this.cost = cost;
    }
  }

  private long total;

  public void run(C ops) {
    for (int i = 0; i < ops.size(); i++) total += ops.get(i) == null ? 0 : ops.get(i).cost;
  }
}
