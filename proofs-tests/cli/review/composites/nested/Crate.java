// SPDX-License-Identifier: Apache-2.0
// A crate that is cargo itself, and overrides the method for its weight.
abstract class Cargo { Crate crate; abstract int weight(); }
final class Parcel extends Cargo { int grams; @Override int weight() { return grams; } }
public class Crate extends Cargo {
  private Cargo content;
  private int gross;
  @Override int weight() { return gross; }
  public boolean valid() { return content == null || (content.crate == this && content.weight() <= gross); }
  public void pad(int to) { if (to > gross) gross = to; }
  public void unpack() { content = null; }
  public void pack(int grams) { if (grams <= gross) { Parcel p = new Parcel(); p.crate = this; p.grams = grams; content = p; } }
}
