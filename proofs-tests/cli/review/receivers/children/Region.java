// SPDX-License-Identifier: Apache-2.0
// A region that checks its district, and walks up to count its ancestors.
public class Region {
  Region parent;
  Region district;
  int area;
  public boolean valid() {
    int depth = 0;
    for (Region r = parent; r != null; r = r.parent) if (++depth > 2) return false;
    return district == null || (district.parent == this && district.area <= area);
  }
  public void grow(int to) { if (to > area) area = to; }
  public void secede() { parent = null; }
  public void shrink(int to) { area = to; }
}
