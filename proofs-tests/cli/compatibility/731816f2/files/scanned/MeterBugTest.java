// Made by heapsum scan: each test fails while its bug is there. Assertions need java -ea.
// heapsum scan replaces this file unless it is edited. Checksum: abd88fb969795502
@SuppressWarnings({"rawtypes", "unchecked", "deprecation"})
public class MeterBugTest {
  // Meter.java:6: division by zero
  @org.junit.Test
  public void mean_2171cbb7() throws Throwable {
    Meter meter = new Meter();
    meter.mean();
  }

  // Meter.java:8: index out of bounds
  @org.junit.Test
  public void last_fa4a54b1() throws Throwable {
    Meter.last(new int[] {});
  }
}
