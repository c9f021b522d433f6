// SPDX-License-Identifier: Apache-2.0
package zoo;

public class Cage {
  public Animal animal;
}
