// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** A public field has a part with a public list. */
public class Club {
  public static final class Board {
    public final List<String> members = new ArrayList<>(List.of("chair"));
  }
  public final Board board = new Board();
  public int share() { return 100 / board.members.size(); }
  boolean repOK() { return !board.members.isEmpty(); }
}
