// SPDX-License-Identifier: Apache-2.0
import java.util.List;
import java.util.stream.IntStream;

/** The class fills its own list by a constructor reference, from 0. */
public class Ranged {
  public static final List<Ranged> ALL = IntStream.range(0, 3).mapToObj(Ranged::new).toList();
  private final int parts;
  private Ranged(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
