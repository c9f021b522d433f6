// Made by heapsum testgen for Till: each test shows a defect, and passes while it is there.
import static org.junit.Assert.*;

import org.junit.Test;

public class TillDefectTest {

  // when this.sales = 0
  @Test
  public void mean_failsDivisionByZero_whenSalesIs0() throws Throwable {
    Till till = new Till();
    // java.lang.ArithmeticException at Till.java:6
    assertThrows(ArithmeticException.class, () -> till.mean());
  }
}
