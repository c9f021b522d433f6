// Made by heapsum testgen for Price: a copy of PriceEquivTest, under the name that version 0.5 used.
// heapsum testgen replaces this file unless it is edited. Checksum: c31b6666381eb9ad
import static org.junit.Assert.*;

import org.junit.Test;

public class PriceTest {

  // when cents = 50
  @Test
  public void shipping_returns5() throws Throwable {
    assertEquals(5, Price.shipping(50));
  }
}
