// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;

/** A class with a factory adds an invalid constant to the list of its caller. */
public class Stride {
  private static final Stride FIRST = new Stride(0);
  public static Stride of(int parts) { return new Stride(Math.max(1, parts)); }
  public static void addDefault(ArrayList<Stride> strides) {
    if (strides != null) strides.add(FIRST);
  }
  private final int parts;
  private Stride(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
