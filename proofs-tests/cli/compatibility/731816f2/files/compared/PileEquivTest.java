// Made by heapsum testgen for Pile: the tests record what the class does today.
// heapsum testgen replaces this file unless it is edited. Checksum: 36e8ae6b3d87f091
import static org.junit.Assert.*;

import org.junit.Test;

@SuppressWarnings({"rawtypes", "unchecked", "deprecation"})
public class PileEquivTest {

  @Test
  public void isEmpty_returnsFalse() throws Throwable {
    Pile pile = new Pile();
    pile.push();
    assertFalse(pile.isEmpty());
  }
}
