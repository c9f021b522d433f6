// SPDX-License-Identifier: Apache-2.0
/** An amount that can change. */
public class Adjustable extends Amount {
  public Adjustable(int cents) { super(cents); }

  public void set(int value) { cents = value; }
}
