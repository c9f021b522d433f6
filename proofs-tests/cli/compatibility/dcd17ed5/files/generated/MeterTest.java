// Made by heapsum testgen for Meter: the tests record what the class does today.
// heapsum testgen replaces this file unless it is edited. Checksum: 536fd5efcd727afc
import static org.junit.Assert.*;

import org.junit.Test;

@SuppressWarnings({"rawtypes", "unchecked", "deprecation"})
public class MeterTest {

  @Test
  public void read_returns() throws Throwable {
    Meter meter = new Meter();
    meter.read(6);
    assertEquals(6, meter.mean());
  }

  @Test
  public void mean_returns() throws Throwable {
    Meter meter = new Meter();
    meter.read(4);
    assertEquals(4, meter.mean());
  }

  @Test
  public void last_returns() throws Throwable {
    assertEquals(2, Meter.last(new int[] {2}));
  }
}
