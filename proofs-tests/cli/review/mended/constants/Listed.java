// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** An invalid object lies in a public list. */
public final class Listed {
  public static final List<Listed> ALL = List.of(new Listed(1), new Listed(0));
  private final int parts;
  private Listed(int parts) { this.parts = parts; }

  public int share() { return 100 / parts; }

  public boolean repOK() { return parts > 0; }
}
