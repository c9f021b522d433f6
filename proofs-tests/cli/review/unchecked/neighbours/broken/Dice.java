// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class Dice {
  public static boolean has() { return new Random() != null; }
}
