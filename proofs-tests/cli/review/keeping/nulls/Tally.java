// SPDX-License-Identifier: Apache-2.0
// Two counters that agree. Nothing here has a throw.
public class Tally {
  private int begun, ended, sum;

  boolean valid() {
    return begun == ended;
  }

  // A null leaves the counters apart.
  public void note(Object item) {
    begun++;
    sum += item.hashCode();
    ended++;
  }

  public void noteCarefully(Object item) {
    sum += item.hashCode();
    begun++;
    ended++;
  }

  // The same without any call into the JDK.
  public void noteRank(Comparable<Tally> item) {
    begun++;
    sum += item.compareTo(this);
    ended++;
  }

  // The contract of equals wants false for null.
  @Override
  public boolean equals(Object other) {
    return other.getClass() == Tally.class;
  }
}
