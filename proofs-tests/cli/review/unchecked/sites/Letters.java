// SPDX-License-Identifier: Apache-2.0
public class Letters {
  private int asked;

  public char at(int i) { asked = 1; return "xyz".charAt(i); }

  public String from(int i) { asked = 2; return "xyz".substring(i); }
}
