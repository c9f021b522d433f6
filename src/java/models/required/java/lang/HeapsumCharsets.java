// SPDX-License-Identifier: Apache-2.0
package java.lang;

import java.util.Arrays;

/** Converts between strings and the bytes of the standard character sets, which have the numbers of texts/locales.txt. */
final class HeapsumCharsets {
  private static final int UTF_8 = 1, US_ASCII = 2, UTF_16 = -1, UTF_16LE = -3;
  private static final int REPLACEMENT = 0xFFFD, BYTE_ORDER_MARK = 0xFEFF;

  private HeapsumCharsets() {}

  static byte[] encode(String text, int set) {
    // The count is concrete on each path, and so are the lengths of the arrays.
    byte[] out = new byte[16];
    int count = 0;
    for (int i = 0; i < text.length(); i++) {
      if (count + 6 > out.length) out = Arrays.copyOf(out, 2 * out.length);
      int point = text.charAt(i);
      if ((point & 0xF800) == 0xD800) {
        boolean isPair = point < 0xDC00 && i + 1 < text.length() && (text.charAt(i + 1) & 0xFC00) == 0xDC00;
        point = isPair ? Character.toCodePoint((char) point, text.charAt(++i)) : set < 0 ? REPLACEMENT : '?';
      }
      if (set == UTF_16 && count == 0) count = putUtf16(BYTE_ORDER_MARK, 0, out, 0);
      if (set < 0) count = putUtf16(point, set == UTF_16LE ? 1 : 0, out, count);
      else if (set == UTF_8) count = putUtf8(point, out, count);
      else out[count++] = (byte) (point < (set == US_ASCII ? 0x80 : 0x100) ? point : '?');
    }
    return Arrays.copyOf(out, count);
  }

  /** Returns the position behind the bytes. The high byte of a unit is at the offset `high`. */
  private static int putUtf16(int point, int high, byte[] out, int at) {
    if (point > 0xFFFF)
      return putUtf16(Character.lowSurrogate(point), high, out, putUtf16(Character.highSurrogate(point), high, out, at));
    out[at + high] = (byte) (point >> 8);
    out[at + 1 - high] = (byte) point;
    return at + 2;
  }

  private static int putUtf8(int point, byte[] out, int at) {
    int more = point < 0x80 ? 0 : point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
    out[at++] = (byte) (more == 0 ? point : 0xFF80 >> more | point >> 6 * more);
    while (more-- > 0) out[at++] = (byte) (0x80 | point >> 6 * more & 0x3F);
    return at;
  }

  /** The set is not one of UTF-16. */
  static char[] decode(byte[] bytes, int set) {
    char[] out = new char[16];
    int count = 0;
    for (int i = 0; i < bytes.length; ) {
      if (count + 2 > out.length) out = Arrays.copyOf(out, 2 * out.length);
      int point = bytes[i++] & 0xFF;
      if (set == US_ASCII && point >= 0x80) {
        point = REPLACEMENT;
      } else if (set == UTF_8 && point >= 0x80) {
        // The longest start of a sequence becomes one replacement, and so does an encoded surrogate.
        int missing = point < 0xC2 || point > 0xF4 ? -1 : point < 0xE0 ? 1 : point < 0xF0 ? 2 : 3;
        int least = point == 0xE0 ? 0xA0 : point == 0xF0 ? 0x90 : 0x80, most = point == 0xF4 ? 0x8F : 0xBF;
        point &= 0x3F >> missing;
        for (; missing > 0 && i < bytes.length && (bytes[i] & 0xFF) >= least && (bytes[i] & 0xFF) <= most; missing--) {
          point = point << 6 | bytes[i++] & 0x3F;
          least = 0x80;
          most = 0xBF;
        }
        if (missing != 0 || point >> 11 == 0xD800 >> 11) point = REPLACEMENT;
        if (point > 0xFFFF) {
          out[count++] = Character.highSurrogate(point);
          point = Character.lowSurrogate(point);
        }
      }
      out[count++] = (char) point;
    }
    return Arrays.copyOf(out, count);
  }
}
