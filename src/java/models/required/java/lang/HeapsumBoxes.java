// SPDX-License-Identifier: Apache-2.0
package java.lang;

/**
 * Each box that a JVM would take from a cache has the number of its slot, which may be symbolic. Two boxes with one number are
 * identical for == (same-box in identity.txt).
 */
final class HeapsumBoxes {
  /** The first slot of each cache. 0 is no slot. */
  static final int INTEGER = 256, LONG = 512, SHORT = 768, BYTE = 1024, CHARACTER = 1280;

  private HeapsumBoxes() {}

  static native void place(Object box, int slot, boolean isKnown);
}
