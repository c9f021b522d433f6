// Made by heapsum testgen for Meter: the tests record what the class does today.
// heapsum testgen replaces this file unless it is edited. Checksum: a5ab356284fa12a3
import static org.junit.Assert.*;

import org.junit.Test;

@SuppressWarnings({"rawtypes", "unchecked", "deprecation"})
public class MeterTest {

  @Test
  public void read_returns() throws Throwable {
    Meter meter = new Meter();
    meter.read(0);
    assertEquals(0, meter.mean());
  }

  @Test
  public void mean_returns() throws Throwable {
    Meter meter = new Meter();
    meter.read(0);
    assertEquals(0, meter.mean());
  }

  @Test
  public void last_returns2() throws Throwable {
    int[] values = {2};
    assertEquals(2, Meter.last(values));
    assertArrayEquals(new int[] {2}, values);
  }
}
