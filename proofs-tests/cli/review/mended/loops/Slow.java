// SPDX-License-Identifier: Apache-2.0
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Random;

/** These loops depend on an argument. All but the last end. */
public class Slow {
  public static int wide(int n) {
    int hash = n;
    for (long i = 0; i != 3_000_000_000L; i++) hash = hash * 31 + 1;
    return hash;
  }
  public static int pairs(int n) {
    int hash = n;
    for (int i = 0; i != 2_000_000_000; i += 2) hash = hash * 31 + i;
    return hash;
  }
  public static long cube(int n) {
    long i = 0;
    while (i * i * i < 1_000_000_000_000_000_000L + n) i++;
    return i;
  }
  public static boolean quotient(int k) {
    long n = 1_000_000_000_000_000_003L + k;
    for (long d = 2; d <= n / d; d++)
      if (n % d == 0) return false;
    return true;
  }
  public static int pad(int n) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    while (bytes.size() < (n & 15)) out.writeByte(0);
    return bytes.size();
  }
  public static int draw(int seed) {
    byte[] key = new byte[1];
    Random random = new Random(seed);
    while (key[0] == 0) random.nextBytes(key);
    return key[0];
  }
  public static char copy(int n) {
    char[] last = new char[1];
    StringBuilder letters = new StringBuilder("abcdefgh");
    while (last[0] != 'a' + (n & 7)) {
      letters.getChars(0, 1, last, 0);
      letters.deleteCharAt(0);
    }
    return last[0];
  }
  public static int odd(int n) {
    int sum = 0;
    for (int i = 0; i != n; i += 2) sum++;
    return sum;
  }
}
