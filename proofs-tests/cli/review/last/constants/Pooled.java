// SPDX-License-Identifier: Apache-2.0
/** A nested interface publishes an invalid object of a private cache. */
public class Pooled {
  private static final class Cache {
    static final Pooled[] ALL = {new Pooled(0), new Pooled(1)};
  }
  public interface Defaults {
    Pooled FIRST = Cache.ALL[0];
  }
  private final int parts;
  private Pooled(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
