// SPDX-License-Identifier: Apache-2.0
import java.util.Collections;
import java.util.Comparator;

/** A nested class publishes the reverse of a private comparator. */
public class Ranked {
  private static final Comparator<String> BY_NAME = Comparator.naturalOrder();
  public static final class Orders {
    public static final Comparator<String> DESCENDING = Collections.reverseOrder(BY_NAME);
  }
  private final int parts;
  public Ranked(int parts) { this.parts = Math.max(1, parts); }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
