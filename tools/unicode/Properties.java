// SPDX-License-Identifier: Apache-2.0
import java.util.Locale;
import java.util.function.IntUnaryOperator;

/** Prints a line for each property of characters in the JDK that runs it: a name, and 65536 values. */
public class Properties {
  private static final int PLANE = 0x10000;

  private static void print(String name, IntUnaryOperator property) {
    StringBuilder line = new StringBuilder(name);
    for (int c = 0; c < PLANE; c++) line.append(' ').append(property.applyAsInt(c) & 0xffff);
    System.out.println(line);
  }

  private static int capital(int c, int index) {
    String all = Character.toString(c).toUpperCase(Locale.ROOT);
    return all.length() > Math.max(index, 1) ? all.charAt(index) : 0;
  }

  public static void main(String[] arguments) {
    print("zero", c -> Character.isDigit(c) ? c - Character.digit(c, 10) : 0);
    print("letter", c -> Character.isLetter(c) ? 1 : 0);
    print("upperCase", c -> Character.isUpperCase(c) ? 1 : 0);
    print("lowerCase", c -> Character.isLowerCase(c) ? 1 : 0);
    print("toUpper", c -> Character.toUpperCase(c) - c);
    print("toLower", c -> Character.toLowerCase(c) - c);
    print("pairToUpper", c -> Character.toUpperCase(PLANE + c) - c);
    print("pairToLower", c -> Character.toLowerCase(PLANE + c) - c);
    print("firstCapital", c -> capital(c, 0));
    print("secondCapital", c -> capital(c, 1));
    print("thirdCapital", c -> capital(c, 2));
  }
}
