// Made by heapsum scan: each test fails while its bug is there. Assertions need java -ea.
@SuppressWarnings({"rawtypes", "unchecked", "deprecation"})
public class TillBugTest {
  // Till.java:6: division by zero
  @org.junit.Test
  public void mean_004b7436() throws Throwable {
    Till till = new Till();
    till.mean();
  }

  // Till.java:8: uncaught exception StringIndexOutOfBoundsException
  @org.junit.Test
  public void key_d8103890() throws Throwable {
    Till.key("");
  }
}
// heapsum scan replaces this file unless it is edited. Checksum: fbb8ffe79d3bf641
