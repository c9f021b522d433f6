// SPDX-License-Identifier: Apache-2.0
package gifts;

public class Blank extends shop.Tag {
  @Override
  public int hashCode() {
    throw new IllegalStateException();
  }
}
