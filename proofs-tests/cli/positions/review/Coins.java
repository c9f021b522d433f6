// SPDX-License-Identifier: Apache-2.0
import java.util.Random;
import java.util.function.BooleanSupplier;

/** Coins that may be known to show the same side. Its loops get a new unknown value in each iteration. */
public class Coins {
  private boolean[] sides;
  private boolean areAlike;

  public Coins(int capacity) {
    sides = new boolean[Math.max(capacity, 1)];
  }

  boolean valid() {
    if (sides == null) return false;
    for (int i = 0; i < sides.length; i++)
      if (areAlike && sides[i] != sides[0]) return false;
    return true;
  }

  public void turn(int at) {
    if (at < 0 || at >= sides.length) return;
    sides[at] = !sides[at];
    areAlike = false;
  }

  public void ask(BooleanSupplier oracle) {
    if (oracle == null) return;
    boolean side = oracle.getAsBoolean();
    for (int i = 0; i < sides.length; i++)
      if (sides[i] != side) return;
    areAlike = true;
  }

  public void ask_eachTime(BooleanSupplier oracle) {
    if (oracle == null) return;
    for (int i = 0; i < sides.length; i++)
      if (sides[i] != oracle.getAsBoolean()) return;
    areAlike = true;
  }

  public void toss() {
    Random random = new Random();
    boolean side = random.nextBoolean();
    for (int i = 0; i < sides.length; i++)
      if (sides[i] != side) return;
    areAlike = true;
  }

  public void toss_eachTime() {
    Random random = new Random();
    for (int i = 0; i < sides.length; i++)
      if (sides[i] != random.nextBoolean()) return;
    areAlike = true;
  }

  public void guess() {
    boolean side = Math.random() < 0.5;
    for (int i = 0; i < sides.length; i++)
      if (sides[i] != side) return;
    areAlike = true;
  }

  public void guess_eachTime() {
    for (int i = 0; i < sides.length; i++)
      if (sides[i] != Math.random() < 0.5) return;
    areAlike = true;
  }

  public void race(long deadline) {
    boolean isEarly = System.nanoTime() < deadline;
    for (int i = 0; i < sides.length; i++)
      if (sides[i] != isEarly) return;
    areAlike = true;
  }

  public void race_readsClockEachTime(long deadline) {
    for (int i = 0; i < sides.length; i++)
      if (sides[i] != System.nanoTime() < deadline) return;
    areAlike = true;
  }

  public void time() {
    long now = System.currentTimeMillis(), before = 0, last = 0;
    for (int i = 0; i < sides.length; i++) {
      before = last;
      last = now;
    }
    if (sides.length > 50 && before != last) sides = null;
  }

  public void time_takesClockForStill() {
    long before = 0, last = 0;
    for (int i = 0; i < sides.length; i++) {
      before = last;
      last = System.currentTimeMillis();
    }
    if (sides.length > 50 && before != last) sides = null;
  }
}
