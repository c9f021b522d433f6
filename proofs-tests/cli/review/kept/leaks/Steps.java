// SPDX-License-Identifier: Apache-2.0
import java.util.function.IntFunction;

/** The function makes objects through the private constructor, which tests nothing. */
public final class Steps {
  private final int count;

  private Steps(int count) { this.count = count; }

  public static Steps of(int count) { return new Steps(Math.max(count, 0)); }

  public static IntFunction<Steps> factory() { return Steps::new; }

  public boolean repOK() { return count >= 0; }
}
