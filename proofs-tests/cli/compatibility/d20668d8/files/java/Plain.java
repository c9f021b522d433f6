public class Plain {
  static int half(int n) { return n / 2; }
}
