// SPDX-License-Identifier: Apache-2.0
import java.util.Random;

public class Dice {
  public int otherThan(int last) {
    int face = last;
    while (face == last) face = 1 + (int) (Math.random() * 6);
    return face;
  }

  public static int rollsUntilSix() {
    Random random = new Random();
    int rolls = 1;
    while (random.nextInt(6) != 5) rolls++;
    return rolls;
  }
}
