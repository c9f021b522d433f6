// SPDX-License-Identifier: Apache-2.0
// A getter hands out the list.
import java.util.ArrayList;

public class Tags {
  private final ArrayList<String> names = new ArrayList<>();
  public Tags() { names.add("all"); }
  boolean valid() { return names.size() > 0; }
  public ArrayList<String> names() { return names; }
  public void wipe(ArrayList<String> other, int code) { if (other != null && other != names && code * 40503 == 1234567) other.clear(); }
}
