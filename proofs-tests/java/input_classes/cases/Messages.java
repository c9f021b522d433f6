import java.io.StringWriter;

// The strings that the models of buffers and errors return.
class Messages {
  private static final class Broken extends AssertionError {
    Broken(Object detail) { super(detail); }
  }

  static void secondWrong() {
    StringBuffer text = new StringBuffer();
    assert text.toString() == text.toString();
  }

  static void writerWrong() {
    StringWriter out = new StringWriter();
    out.toString();
    assert out.toString() == "";
  }

  static void inputWrong(StringBuffer text) { assert text == null || text.length() > 0 || text.toString() == ""; }

  static void changed() {
    StringBuffer text = new StringBuffer("a");
    assert text.toString().equals(text.toString());
    text.setLength(0);
    assert text.toString() == "";
  }

  static void twiceWrong(StringBuffer text) { assert text == null || text.toString().isEmpty() || text.toString().isEmpty(); }

  static void cause() {
    AssertionError e = new AssertionError(new IllegalStateException("closed"));
    assert e.getMessage().equals("java.lang.IllegalStateException: closed") && e.getCause() != null;
  }

  static void builder() { assert new AssertionError(new StringBuilder("ab")).initCause(null).getMessage().length() == 2; }

  static void subclass() { assert new Broken(Integer.valueOf(7)).getMessage().equals("7"); }

  static int noStringWrong() {
    return new AssertionError(new Object() { @Override public String toString() { return null; } }).getMessage().length();
  }
}
