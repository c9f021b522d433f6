// SPDX-License-Identifier: Apache-2.0
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Formatter;
import java.util.List;
import java.util.Random;

/** These loops make progress through an object that their tests do not name. */
public class Wrapped {
  private StringBuilder text;
  public static int pad() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    while (bytes.size() < 8) out.writeByte(0);
    return bytes.size();
  }
  public static int format() {
    StringBuilder line = new StringBuilder();
    Formatter out = new Formatter(line);
    while (line.length() < 8) out.format("-");
    return line.length();
  }
  public static int draw() {
    byte[] key = new byte[1];
    Random random = new Random();
    while (key[0] == 0) random.nextBytes(key);
    return key[0];
  }
  public static char copy() {
    char[] last = new char[1];
    StringBuilder letters = new StringBuilder("abcdefgh");
    while (last[0] != 'h') {
      letters.getChars(0, 1, last, 0);
      letters.deleteCharAt(0);
    }
    return last[0];
  }
  public static int view() {
    List<Integer> all = new ArrayList<>();
    List<Integer> seen = Collections.unmodifiableList(all);
    while (seen.size() < 8) all.add(1);
    return seen.size();
  }
  public int stored() {
    StringBuilder line = new StringBuilder();
    text = line;
    while (text.length() < 8) line.append('-');
    return text.length();
  }
}
