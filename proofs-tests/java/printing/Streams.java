import java.util.*;
import java.util.stream.*;

public class Streams {
  record Item(String name, int price) {}

  public static void main(String[] words) {
    System.out.println(IntStream.range(0, 10).filter(i -> i % 3 == 0).map(i -> i * i).sum());
    System.out.println(Stream.of("pear", "fig", "plum").map(String::length).collect(Collectors.toList()));
    List<Item> items = List.of(new Item("tea", 4), new Item("rum", 19), new Item("salt", 1), new Item("rice", 4));
    System.out.println(items.stream().sorted(Comparator.comparing(Item::name)).map(Item::name).collect(Collectors.joining(", ")));
    System.out.println(items.stream().mapToInt(Item::price).distinct().boxed().toList());
    System.out.println(items.stream().collect(Collectors.groupingBy(Item::price, Collectors.counting())));
    System.out.println(items.stream().anyMatch(i -> i.price() > 10) + " " + items.stream().skip(2).findFirst());
    System.out.println(Arrays.stream(new int[] {3, 9, 6}).average().orElse(0) + " " + "abc".chars().max().getAsInt());
    System.out.println(Stream.iterate(1L, n -> 3 * n).limit(5).flatMap(n -> Stream.of(n, -1L)).reduce(0L, Long::sum));
    Stream<Item> once = items.stream();
    System.out.println(once.count());
    try {
      once.count();
    } catch (IllegalStateException e) {
      System.out.println(e.getMessage());
    }
  }
}
