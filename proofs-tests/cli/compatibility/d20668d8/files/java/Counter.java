public class Counter {
  int count;

  int next() { return ++count; }

  int back() { return --count; }
}
