// SPDX-License-Identifier: Apache-2.0
// A private static node and a private static array, which each new object shares.
public class Quota {
  private static class Part { int used; Part next; }
  private static final Part SHARED = new Part();
  private static final int[] ZERO = {0};
  private Part parts = SHARED;
  private int[] extra = ZERO;
  public boolean valid() { for (Part p = parts; p != null; p = p.next) if (p.used < 0) return false; return extra != null && extra.length == 1 && extra[0] >= 0; }
  public void refund() { SHARED.used--; }
  public void refundExtra() { ZERO[0]--; }
  public void refundIfUsed() { if (parts != null) SHARED.used--; }
  public void refundExtraIfUsed() { if (parts != null) ZERO[0]--; }
  public static void refundFor(Quota q) { SHARED.used = -1; }
}
