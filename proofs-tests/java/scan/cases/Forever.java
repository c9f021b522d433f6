// A case of scan_test.cpp.
public class Forever {
  static int ones(int bits) {
    int n = 0;
    while (bits != 0) { n += bits & 1; bits >>= 1; }
    return n;
  }
}
