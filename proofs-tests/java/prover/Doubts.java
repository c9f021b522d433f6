// SPDX-License-Identifier: Apache-2.0
import java.util.*;
import java.util.function.*;

/** Each method fails on the input that main builds, for which lowering or the abstract models have no exact object. */
public class Doubts {
  public static final class Post {
    private List<String> tags = new ArrayList<>();

    public void freeze() { tags = List.of("frozen"); }
  }

  private final Deque<Runnable> jobs = new ArrayDeque<>();
  private final Map<String, IntUnaryOperator> rules = new HashMap<>();
  private final Map<String, Post> posts = new HashMap<>();

  public void callbackInDeque() { if (!jobs.isEmpty()) jobs.pop().run(); }

  public int callbackInMap(String name) {
    IntUnaryOperator rule = rules.get(name);
    return rule == null ? 0 : rule.applyAsInt(0);
  }

  public static void callbackInNestedList(List<List<Runnable>> all) {
    if (all != null) for (List<Runnable> some : all) if (some != null) for (Runnable job : some) if (job != null) job.run();
  }

  public void immutableInMap(String name) {
    Post post = posts.get(name);
    if (post != null) post.tags.add(name);
  }

  public static void immutableInSet(Set<Post> all) {
    if (all != null) for (Post post : all) if (post != null) post.tags.clear();
  }

  public static void trimmedCopy() {
    String made = new String(new char[] {'a'});
    Object before = made, after = made.trim();
    assert before != after;
  }

  public static void splitCopy() {
    String made = new String(new char[] {'a'});
    Object before = made;
    for (Object part : made.split(",")) assert part != before;
  }

  public static void copyOfEarlierIteration(int n) {
    String last = null;
    for (int i = 0; i < n; i++) {
      if (last != null) assert (Object) last != (Object) last.replace('x', 'y');
      last = new String(new char[] {'a'});
    }
  }

  public static void superclass() { assert new StringBuilder().getClass().getSuperclass() == Object.class; }

  public static void sharedSuperclass() { assert !StringBuffer.class.getSuperclass().isInstance(new StringBuilder()); }

  /** Prints the number of calls that fail. */
  public static void main(String[] words) {
    Doubts one = new Doubts();
    Post post = new Post();
    post.freeze();
    one.jobs.push(() -> List.of().get(0));
    one.rules.put("a", n -> 1 / n);
    one.posts.put("a", post);
    Runnable[] calls = {() -> callbackInNestedList(List.of(List.copyOf(one.jobs))), one::callbackInDeque, () -> one.callbackInMap("a"),
      () -> one.immutableInMap("a"), () -> immutableInSet(Set.of(post)), Doubts::trimmedCopy, Doubts::splitCopy,
      () -> copyOfEarlierIteration(2), Doubts::superclass, Doubts::sharedSuperclass};
    int failed = 0;
    for (Runnable call : calls) {
      try {
        call.run();
      } catch (RuntimeException | AssertionError e) {
        failed++;
      }
    }
    System.out.print(failed);
  }
}
