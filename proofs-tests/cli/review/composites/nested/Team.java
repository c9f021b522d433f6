// SPDX-License-Identifier: Apache-2.0
// A team that is a player itself, and reads the owner of its member after a cast.
abstract class Player { Team team; }
final class Person extends Player {}
public class Team extends Player {
  private Player member;
  public boolean valid() {
    if (member instanceof Person p) return p.team == this;
    return !(member instanceof Team t) || t.team == this;
  }
  public void quit() { if (member != this) team = null; }
  public void recruit() { Person p = new Person(); p.team = this; member = p; }
}
