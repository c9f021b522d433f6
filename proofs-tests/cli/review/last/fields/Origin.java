// SPDX-License-Identifier: Apache-2.0
/** The public field of the constant holds an immutable record. */
public class Origin {
  public record Point(int x, int y) {}
  public static final Origin INSTANCE = new Origin();
  private Origin() {}
  public final Point corner = new Point(1, 1);
  public int share() { return 100 / corner.x(); }
  boolean repOK() { return corner != null && corner.x() > 0; }
}
