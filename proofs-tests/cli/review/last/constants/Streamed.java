// SPDX-License-Identifier: Apache-2.0
import java.util.List;
import java.util.stream.IntStream;

/** A nested class fills its list by a constructor reference, from 0. */
public class Streamed {
  public static final class Presets {
    public static final List<Streamed> ALL = IntStream.range(0, 3).mapToObj(Streamed::new).toList();
  }
  private final int parts;
  private Streamed(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
