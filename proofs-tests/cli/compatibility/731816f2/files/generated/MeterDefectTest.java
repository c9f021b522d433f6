// Made by heapsum testgen for Meter: each test throws, by a defect or on purpose, and passes while it does.
// heapsum testgen replaces this file unless it is edited. Checksum: 0dacd1fa5c875a66
import static org.junit.Assert.*;

import org.junit.Test;

@SuppressWarnings({"rawtypes", "unchecked", "deprecation"})
public class MeterDefectTest {

  @Test
  public void mean_failsDivisionByZero() throws Throwable {
    Meter meter = new Meter();
    // java.lang.ArithmeticException at Meter.java:6
    assertThrows(ArithmeticException.class, () -> meter.mean());
  }

  @Test
  public void last_failsNullDereference() throws Throwable {
    // java.lang.NullPointerException at Meter.java:8
    assertThrows(NullPointerException.class, () -> Meter.last(null));
  }

  @Test
  public void last_failsIndexOutOfBounds() throws Throwable {
    int[] values = {};
    // java.lang.ArrayIndexOutOfBoundsException at Meter.java:8
    assertThrows(ArrayIndexOutOfBoundsException.class, () -> Meter.last(values));
  }
}
