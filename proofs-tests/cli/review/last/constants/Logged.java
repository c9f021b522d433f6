// SPDX-License-Identifier: Apache-2.0
import java.util.logging.Logger;

/** The class has a logger beside a valid constant. */
public class Logged {
  static final Logger LOG = Logger.getLogger("rates");
  public static final Logged HALF = new Logged(2);
  private final int parts;
  private Logged(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
