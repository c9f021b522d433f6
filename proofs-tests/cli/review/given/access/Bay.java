// SPDX-License-Identifier: Apache-2.0
// A node that the invariant gets by a cast.
public class Bay {
  static class Load { Bay bay; int weight; }
  Object load;
  int max;
  public boolean valid() { return load == null || (load instanceof Load && ((Load) load).bay == this && ((Load) load).weight <= max); }
  public void fill() { if (load != null) ((Load) load).weight = max; }
  public void fillOwn(Load l) { if (l != null && l.bay == this) l.weight = max; }
  public void fillAny(Load l) { if (l != null) l.weight = max; }
  public void take(Load l) { if (l != null && l.bay == null && l.weight <= max) { l.bay = this; load = l; } }
  public void steal(Load l) { if (l != null && l.weight <= max) { l.bay = this; load = l; } }
  public void putAny(Object o) { load = o; }
}
