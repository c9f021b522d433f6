// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.*;

/** Each public method fails for n = 50, and a prover misses that if it lacks one of its rules. */
public class Forgetting {
  static final class Note { String text = "a"; }
  static final class Other {}
  static final class Box { Object item; int count; Note note; }

  public static void classOfAVariable(int n) {
    Object last = new Note();
    for (int i = 0; i < n; i++) if (i == 40) last = new Other();
    assert last instanceof Note;
  }

  public static void classOfAField(int n) {
    Box box = new Box();
    box.item = new Note();
    for (int i = 0; i < n; i++) if (i == 40) box.item = new Other();
    assert !(box.item instanceof Other);
  }

  public static void classFromALaterIteration(int n) {
    Box box = new Box();
    Object next = new Note();
    for (int i = 0; i < n; i++) {
      box.item = next;
      if (i == 40) next = new Other();
    }
    assert !(box.item instanceof Other);
  }

  public static void firstWriteOfAField(int n) {
    Box box = new Box();
    for (int i = 0; i < n; i++) if (i == 40) box.count = 1;
    assert box.count == 0;
  }

  public static void fieldOfANewObject(int n) {
    Box last = null;
    for (int i = 0; i < n; i++) {
      last = new Box();
      if (i >= 40) last.count = 1;
    }
    assert last == null || last.count == 0;
  }

  public static void writeToAnEarlierObject(int n) {
    Box last = null, before = null;
    for (int i = 0; i < n; i++) {
      before = last;
      last = new Box();
      if (i >= 40 && before != null) before.count = 1;
    }
    assert before == null || before.count == 0;
  }

  public static void unwrittenFieldOfANewObject(int n) {
    Box last = null;
    for (int i = 0; i < n; i++) {
      last = new Box();
      if (i < 40) last.note = new Note();
    }
    assert last == null || last.note != null;
  }

  public static void nullFromTheStart(int n) {
    Note last = n > 40 ? null : new Note();
    for (int i = 0; i < n; i++) if (i == 60) last = new Note();
    assert last != null;
  }

  public static void laterElement(int n) {
    List<String> all = new ArrayList<>();
    all.add("a");
    for (int i = 0; i < n; i++) all.add(i == 40 ? null : "a");
    for (String one : all) assert one != null;
  }

  public static void clearedTable(int n) {
    Set<Integer> all = new HashSet<>();
    all.add(1);
    if (n > 40) all.clear();
    all.add(2);
    assert all.contains(1);
  }

  public static void equalKey(int n) {
    Set<String> all = new HashSet<>();
    all.add("ab");
    if (n > 40) assert !all.contains("abc".substring(0, 2));
  }
}

/** Prints the methods that fail. */
class ForgettingRunner {
  public static void main(String[] words) throws IllegalAccessException {
    for (Method method : Forgetting.class.getDeclaredMethods()) {
      try {
        method.invoke(null, 50);
      } catch (InvocationTargetException failed) {
        System.out.println("Forgetting." + method.getName());
      }
    }
  }
}
