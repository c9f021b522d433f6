// SPDX-License-Identifier: Apache-2.0
// A list whose invariant reads its nodes through an iterator and an interface.
import java.util.Iterator;
public class Roster {
  interface Aged { int age(); }
  static class Person implements Aged { int age; Person next; public int age() { return age; } }
  static class Pet { int age; }
  Person first;
  int oldest;
  private Iterator<Aged> all() { return new Iterator<>() { Person at = first; public boolean hasNext() { return at != null; } public Aged next() { Person p = at; at = p.next; return p; } }; }
  public boolean valid() { for (Iterator<Aged> i = all(); i.hasNext();) if (i.next().age() > oldest) return false; return true; }
  public void age(Person p) { if (p != null) p.age = oldest; }
  public void ageAny(Aged a) { if (a instanceof Person) ((Person) a).age = oldest; }
  public void birthday(Aged a) { if (a instanceof Person) ((Person) a).age++; }
  public void agePet(Pet p) { if (p != null) p.age = oldest; }
}
