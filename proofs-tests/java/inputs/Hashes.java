// made violation 7; plain violation 8; ofArray safe; slot safe; constants safe; fifth inconclusive; sameText violation 16; sharp violation 17
import java.util.Set;

/** The hash code of a new object is any number; a text without small letters is its own capitals. */
class Hashes {
  private enum Side { LEFT, RIGHT, UP, DOWN, IN, OUT }
  static void made(int x) { assert new Hashes().hashCode() < 9; }
  static void plain(int x) { assert new Object().hashCode() < 9; }
  static void ofArray(int[] a) { assert a == null || a.hashCode() == System.identityHashCode(a); }
  static int slot(int x) { return (new int[4])[new Object().hashCode() & 3]; }
  static void constants(int x) { assert Set.of(Side.LEFT, Side.RIGHT, Side.UP, Side.DOWN, Side.IN).contains(Side.UP); }
  static void fifth(int x) {
    for (int i = 0; i < 4; i++) new Object().hashCode();
    assert new Object().hashCode() < 9;
  }
  static void sameText(int x) { assert "A1".toUpperCase() != "A1"; }
  static void sharp(String s) { assert s == null || s.length() != 1 || s.toUpperCase().length() == 1; }
}
