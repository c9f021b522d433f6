// SPDX-License-Identifier: Apache-2.0
import java.nio.CharBuffer;
import java.util.Arrays;

/** Rising letters, which methods change only through the JDK or a copy. */
public class Plate implements Cloneable {
  private char[] letters;
  private int size;

  public Plate(int room) {
    letters = new char[Math.max(room, 1)];
  }

  boolean valid() {
    if (letters == null || size < 0 || size > letters.length) return false;
    for (int i = 1; i < size; i++)
      if (letters[i - 1] > letters[i]) return false;
    return true;
  }

  public void append(char letter) {
    if (size < letters.length && (size == 0 || letters[size - 1] <= letter))
      letters[size++] = letter;
  }

  public void stamp() {
    if (size > 50) "ab".getChars(0, 2, new char[2], 0);
  }

  public void stamp_getsCharsIntoPlate() {
    if (size > 50) "ba".getChars(0, 2, letters, 0);
  }

  public char front() {
    return size > 50 ? letters[0] : ' ';
  }

  public char front_putsThroughBuffer() {
    if (size > 50) CharBuffer.wrap(letters).put(Character.MAX_VALUE);
    return ' ';
  }

  public void blank(int to) {
    if (to >= 0 && to <= size) Arrays.fill(letters, 0, to, '\0');
  }

  public void blank_reversesRange(int to) {
    if (to >= 0 && to <= size) Arrays.fill(letters, to > 50 ? to + 1 : 0, to, '\0');
  }

  public Plate copy() {
    Plate other = new Plate(1);
    other.letters = letters.clone();
    other.size = size;
    return other;
  }

  public Plate copy_padsWithZero() {
    try {
      Plate other = (Plate) super.clone();
      other.letters = size > 50 ? Arrays.copyOfRange(letters, 1, size + 1) : letters.clone();
      return other;
    } catch (CloneNotSupportedException e) {
      return null;
    }
  }

  public char[] rest(int from) {
    return from < 0 || from > size ? null : Arrays.copyOfRange(letters, from, size);
  }

  public char[] rest_startsPastArray(int from) {
    if (from < 0 || from > size) return null;
    return Arrays.copyOfRange(letters, from > 50 ? from + 1 : from, size + 1);
  }
}
