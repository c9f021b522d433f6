// SPDX-License-Identifier: Apache-2.0
package zoo;

public final class Money {
  public int cents;
  @Override
  public boolean equals(Object o) {
    return o != null && getClass() == o.getClass() && cents == ((Money) o).cents;
  }
  @Override
  public int hashCode() {
    return cents;
  }
}
