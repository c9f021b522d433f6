// Made by heapsum testgen for Meter: each test shows a defect, and passes while it is there.
// heapsum testgen replaces this file unless it is edited. Checksum: 5a0d8eeb57157782
import static org.junit.Assert.*;

import org.junit.Test;

@SuppressWarnings({"rawtypes", "unchecked", "deprecation"})
public class MeterDefectTest {

  @Test
  public void mean_throwsArithmeticException() throws Throwable {
    Meter meter = new Meter();
    assertThrows(ArithmeticException.class, () -> meter.mean());
  }

  @Test
  public void last_throwsArrayIndexOutOfBoundsException() throws Throwable {
    assertThrows(ArrayIndexOutOfBoundsException.class, () -> Meter.last(new int[] {}));
  }

  @Test
  public void last_throwsNullPointerException() throws Throwable {
    assertThrows(NullPointerException.class, () -> Meter.last(null));
  }
}
