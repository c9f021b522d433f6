// SPDX-License-Identifier: Apache-2.0
import java.util.Random;

public class Imported {
  public static boolean has(Random given) { return given != null; }
}
