import java.util.*;

public class Switches {
  sealed interface Term permits Number, Sum, Mark {}
  record Number(int value) implements Term {}
  record Sum(Term left, Term right) implements Term {}
  enum Mark implements Term { ZERO, ONE, MANY }

  static int value(Term t) {
    return switch (t) {
      case Number n when n.value() < 0 -> 0;
      case Number(int n) -> n;
      case Sum(Number(var a), Number(var b)) -> 100 * a + b;
      case Sum(Term a, Term b) -> value(a) + value(b);
      case Mark.ONE -> 1;
      case Mark m -> switch (m) {
        case ZERO -> 0;
        case Mark other -> 1000 * other.ordinal();
      };
    };
  }

  static String kind(Object o) {
    return switch (o) {
      case null -> "nothing";
      case String s -> switch (s) {
        case "yes" -> "consent";
        case "\0", "\1\ud800" -> "noise";
        case String other when other.isEmpty() -> "silence";
        default -> "words";
      };
      case Character c -> switch (c) {
        case 'x' -> "a cross";
        case '\0', '\uffff' -> "an end";
        case Character other -> "a letter";
      };
      case Integer i -> switch (i) {
        case -70000 -> "a debt";
        case Integer.MIN_VALUE -> "the least";
        case Integer other -> "a number";
      };
      case int[] all -> all.length + " numbers";
      default -> "something";
    };
  }

  public static void main(String[] words) {
    Term two = new Number(2);
    for (Term t : List.of(two, new Number(-2), new Sum(two, two), new Sum(two, Mark.ONE), Mark.ZERO, Mark.MANY).reversed())
      System.out.println(value(t));
    for (Object o : Arrays.asList(null, "yes", "", "no", 'x', 'y', -70000, 3, new int[2], two)) System.out.println(kind(o));
    for (Object o : List.of("\0", "\0\0", "\1\ud800", '\0', '\uffff', 0, Integer.MIN_VALUE)) System.out.println(kind(o));
    try {
      value(new Sum(null, two));
    } catch (NullPointerException e) {
      System.out.println("null");
    }
  }
}
