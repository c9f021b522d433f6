// Made by heapsum testgen for Price: one test for each path through a method.
// heapsum testgen replaces this file unless it is edited. Checksum: d52f034e0328afee
import static org.junit.Assert.*;

import org.junit.Test;

public class PriceEquivTest {

  // when cents = 50
  @Test
  public void shipping_returns5() throws Throwable {
    assertEquals(5, Price.shipping(50));
  }
}
