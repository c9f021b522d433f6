// SPDX-License-Identifier: Apache-2.0
/** Only a phase that the invariant rules out would be idle. */
public class Phases {
  private int phase, steps;

  public int finish() {
    while (phase != 2) {
      switch (phase) {
        case 0 -> phase = 1;
        case 1 -> phase = 2;
        default -> {}
      }
      steps++;
    }
    return steps;
  }

  public boolean repOK() {
    return phase >= 0 && phase <= 2;
  }
}
