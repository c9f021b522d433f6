// SPDX-License-Identifier: Apache-2.0
/** The constant is made before the setting that it reads. */
public class Early {
  public static final Early DEFAULT = new Early();
  private static int usual = 4;
  private Early() { this(usual); }
  private final int parts;
  private Early(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
