// Made by heapsum testgen for Pile: a copy of PileEquivTest, under the name that version 0.5 used.
// heapsum testgen replaces this file unless it is edited. Checksum: 2539c360df7d0357
import static org.junit.Assert.*;

import org.junit.Test;

@SuppressWarnings({"rawtypes", "unchecked", "deprecation"})
public class PileTest {

  @Test
  public void isEmpty_returnsFalse() throws Throwable {
    Pile pile = new Pile();
    pile.push();
    assertFalse(pile.isEmpty());
  }
}
