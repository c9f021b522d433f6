// SPDX-License-Identifier: Apache-2.0
// An invoice whose invariant calls a check of its base class.
abstract class Document { int version; int pages; boolean isSound() { return version >= 0 && pages > 0; } }
public class Invoice extends Document {
  private int total;
  public boolean valid() { return isSound() && total >= 0; }
  public void revise() { if (version < 100) version++; }
  public void tear() { pages--; }
  public void copyTo(Invoice other) { if (other != null) { other.pages = pages; other.total = total; } }
}
