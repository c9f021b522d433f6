// SPDX-License-Identifier: Apache-2.0
package judge;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Asks for calls on the class `subject` that refute a claim. They use the methods that match `called`, on so many instances, and no
 * state before a call is larger than `bound`. The caller catches the exceptions of the methods that match `ignored`. If it is
 * careful, it follows IteratorUse. Unless it keeps handles, it calls no method of a returned object.
 */
record Question(String number, String subject, String called, String ignored, int bound, int instances, boolean isCareful,
    boolean keepsHandles) {
  static List<String[]> rowsOfInput() {
    return new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().map(line -> line.split("\t")).toList();
  }

  static List<Question> ofInput() {
    return rowsOfInput().stream().map(w -> new Question(w[0], w[1], w[2], w[3], Integer.parseInt(w[4]), Integer.parseInt(w[5]),
        Boolean.parseBoolean(w[6]), Boolean.parseBoolean(w[7]))).toList();
  }

  void answer(String method, int size, String calls) { System.out.println(number + "\t" + method + "\t" + size + "\t" + calls); }
}
