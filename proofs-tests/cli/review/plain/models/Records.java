// SPDX-License-Identifier: Apache-2.0
public class Records {
  record Point(int x, long y, double z, char c) {}

  record Price$Tag(int cents) {}

  record Entry(String key, Point at) {}

  public static void alike(int x, long y) {
    Entry a = new Entry("k", new Point(x, y, Double.NaN, 'c'));
    Entry b = new Entry("k", new Point(x, y, Double.NaN, 'c'));
    assert a.equals(b) && !a.equals(new Entry(null, a.at()));
  }

  public static void named() {
    record Local(boolean on) {}
    assert new Price$Tag(5).toString().equals("Price$Tag[cents=5]");
    assert new Local(true).toString().equals("Local[on=true]");
  }

  public static void zeros() {
    assert new Point(1, 2, 0.0, 'c').equals(new Point(1, 2, -0.0, 'c'));
  }

  public static void tags(char c) {
    String text = "\0" + c + "\1" + c + "\2\0";
    assert text.length() == 6 && text.charAt(2) == 1 && text.charAt(5) == 0;
  }

  public static void ended(char c) {
    assert (c + "\0").length() == 1;
  }
}
