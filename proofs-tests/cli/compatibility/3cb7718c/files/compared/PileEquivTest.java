// Made by heapsum testgen for Pile: the tests record what the class does today.
// heapsum testgen replaces this file unless it is edited. Checksum: a13ec18e2509d848
import static org.junit.Assert.*;

import org.junit.Test;

@SuppressWarnings({"rawtypes", "unchecked", "deprecation"})
public class PileEquivTest {

  @Test
  public void isEmpty_after_push() throws Throwable {
    Pile pile = new Pile();
    pile.push();
    assertFalse(pile.isEmpty());
  }
}
