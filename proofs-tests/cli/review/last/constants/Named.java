// SPDX-License-Identifier: Apache-2.0
import java.util.Map;

/** A public map holds valid objects. */
public class Named {
  public static final Map<String, Named> BY_NAME =
      Map.of("half", new Named(2), "third", new Named(3));
  private final int parts;
  private Named(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
