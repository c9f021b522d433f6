// A case of scan_test.cpp.
import org.sosy_lab.sv_benchmarks.Verifier;

class NullText {
  public static void main(String[] words) {
    String name = Verifier.nondetString();
    assert name.length() != 5;
  }
}
