// SPDX-License-Identifier: Apache-2.0
/** The class inherits a public list that its checker reads. */
public class Band extends Group {
  public Band() { members.add("singer"); }
  public int share() { return 100 / members.size(); }
  boolean repOK() { return !members.isEmpty(); }
}
