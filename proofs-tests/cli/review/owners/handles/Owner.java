// SPDX-License-Identifier: Apache-2.0
// An owner whose pet links back to it.
public class Owner {
  public static class Pet {
    private Owner owner;
  }

  private Pet pet;

  boolean valid() { return pet == null || pet.owner == this; }

  // The previous owner still holds the pet.
  public void adopt(Pet p) { if (p != null) { p.owner = this; pet = p; } }
}
