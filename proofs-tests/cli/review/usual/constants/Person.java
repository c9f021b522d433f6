// SPDX-License-Identifier: Apache-2.0
import java.util.Comparator;

/** A nested class has a comparator that reads the names. */
public class Person {
  public static final class Orders {
    public static final Comparator<Person> BY_LENGTH =
        (a, b) -> a == null || b == null || a.name == null || b.name == null ? 0 : a.name.length() - b.name.length();
  }
  private final String name;
  private int age;
  public Person(String name) { this.name = name == null ? "" : name; }
  public void birthday() { if (age < 150) age++; }
  boolean repOK() { return name != null && age >= 0; }
}
