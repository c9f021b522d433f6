/** Two arrays, which may be one. */
public class Scales {
  public int[] left = {}, right = {};

  boolean valid() {
    if (left == null || right == null || left.length != right.length) return false;
    for (int i = 0; i < left.length; i++)
      if (left[i] < right[i]) return false;
    return true;
  }

  public void reset() {
    for (int i = 0; i < left.length; i++) left[i] = right[i] = 0;
  }

  public void tilt_takesThemForTwo() {
    for (int i = 300; i < left.length; i++) {
      left[i] = 1;
      right[i] = 0;
    }
    if (left.length > 300 && left[300] != 1) left = null;
  }
}
