// Made by heapsum testgen for Price: one test for each path through a method.
// heapsum testgen replaces this file unless it is edited. Checksum: 10ad9bee6239ea2c
import static org.junit.Assert.*;

import org.junit.Test;

public class PriceTest {

  // when cents = 50
  @Test
  public void shipping_returns5() throws Throwable {
    assertEquals(5, Price.shipping(50));
  }
}
