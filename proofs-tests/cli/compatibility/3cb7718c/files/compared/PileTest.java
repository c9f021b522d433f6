// Made by heapsum testgen for Pile: a copy of PileEquivTest, under the name that version 0.5 used.
// heapsum testgen replaces this file unless it is edited. Checksum: a6872fc50f386ac6
import static org.junit.Assert.*;

import org.junit.Test;

@SuppressWarnings({"rawtypes", "unchecked", "deprecation"})
public class PileTest {

  @Test
  public void isEmpty_after_push() throws Throwable {
    Pile pile = new Pile();
    pile.push();
    assertFalse(pile.isEmpty());
  }
}
