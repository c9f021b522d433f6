// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;

/** The singleton inherits the mutators of a list. */
public class Queue extends ArrayList<String> {
  public static final Queue INSTANCE = new Queue();
  private Queue() { add("a"); }
  public int share() { return 100 / size(); }
  boolean repOK() { return size() > 0; }
}
