// SPDX-License-Identifier: Apache-2.0
/** The constant depends on the number of processors. */
public class Workers {
  public static final Workers DEFAULT =
      new Workers(Math.max(1, Runtime.getRuntime().availableProcessors()));
  private final int parts;
  private Workers(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
