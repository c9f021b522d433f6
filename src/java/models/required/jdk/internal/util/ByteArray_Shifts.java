// SPDX-License-Identifier: Apache-2.0
package jdk.internal.util;

/** The data streams use this class from Java 21 on. */
class ByteArray_Shifts {
  public static char getChar(byte[] a, int at) { return (char) ByteArrays.read(a, at, 2, true); }
  public static short getShort(byte[] a, int at) { return (short) ByteArrays.read(a, at, 2, true); }
  public static int getInt(byte[] a, int at) { return (int) ByteArrays.read(a, at, 4, true); }
  public static long getLong(byte[] a, int at) { return ByteArrays.read(a, at, 8, true); }
  public static float getFloat(byte[] a, int at) { return Float.intBitsToFloat((int) ByteArrays.read(a, at, 4, true)); }
  public static double getDouble(byte[] a, int at) { return Double.longBitsToDouble(ByteArrays.read(a, at, 8, true)); }
  public static int getUnsignedShort(byte[] a, int at) { return (int) ByteArrays.read(a, at, 2, true); }

  public static void setChar(byte[] a, int at, char x) { ByteArrays.write(a, at, 2, true, x); }
  public static void setShort(byte[] a, int at, short x) { ByteArrays.write(a, at, 2, true, x); }
  public static void setInt(byte[] a, int at, int x) { ByteArrays.write(a, at, 4, true, x); }
  public static void setLong(byte[] a, int at, long x) { ByteArrays.write(a, at, 8, true, x); }
  public static void setFloat(byte[] a, int at, float x) { ByteArrays.write(a, at, 4, true, Float.floatToIntBits(x)); }
  public static void setDouble(byte[] a, int at, double x) { ByteArrays.write(a, at, 8, true, Double.doubleToLongBits(x)); }
  public static void setUnsignedShort(byte[] a, int at, int x) { ByteArrays.write(a, at, 2, true, x); }
}
