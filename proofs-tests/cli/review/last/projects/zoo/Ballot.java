// SPDX-License-Identifier: Apache-2.0
package zoo;

public final class Ballot {
  private int votes;
  public void cast(Animal favourite) {
    if (favourite != null) votes++;
  }
}
