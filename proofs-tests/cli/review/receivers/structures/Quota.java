// SPDX-License-Identifier: Apache-2.0
// A quota that is bounded by its parent, which does not know it.
public class Quota {
  Quota parent;
  int limit;
  public boolean valid() { return parent == null || limit <= parent.limit; }
  public void detach() { parent = null; }
  public void fill() { if (parent != null && limit < parent.limit) limit = parent.limit; }
  public void exceed() { limit++; }
}
