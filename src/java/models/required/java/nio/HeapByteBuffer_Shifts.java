// SPDX-License-Identifier: Apache-2.0
package java.nio;

import jdk.internal.util.ByteArrays;

/** A buffer on an array, without the JVM's access to memory. */
abstract class HeapByteBuffer_Shifts {
  public char getChar() { return (char) read(buffer().nextGetIndex(2), 2); }
  public char getChar(int i) { return (char) read(buffer().checkIndex(i, 2), 2); }
  public ByteBuffer putChar(char x) { return write(buffer().nextPutIndex(2), 2, x); }
  public ByteBuffer putChar(int i, char x) { return write(buffer().checkIndex(i, 2), 2, x); }

  public short getShort() { return (short) read(buffer().nextGetIndex(2), 2); }
  public short getShort(int i) { return (short) read(buffer().checkIndex(i, 2), 2); }
  public ByteBuffer putShort(short x) { return write(buffer().nextPutIndex(2), 2, x); }
  public ByteBuffer putShort(int i, short x) { return write(buffer().checkIndex(i, 2), 2, x); }

  public int getInt() { return (int) read(buffer().nextGetIndex(4), 4); }
  public int getInt(int i) { return (int) read(buffer().checkIndex(i, 4), 4); }
  public ByteBuffer putInt(int x) { return write(buffer().nextPutIndex(4), 4, x); }
  public ByteBuffer putInt(int i, int x) { return write(buffer().checkIndex(i, 4), 4, x); }

  public long getLong() { return read(buffer().nextGetIndex(8), 8); }
  public long getLong(int i) { return read(buffer().checkIndex(i, 8), 8); }
  public ByteBuffer putLong(long x) { return write(buffer().nextPutIndex(8), 8, x); }
  public ByteBuffer putLong(int i, long x) { return write(buffer().checkIndex(i, 8), 8, x); }

  public float getFloat() { return Float.intBitsToFloat((int) read(buffer().nextGetIndex(4), 4)); }
  public float getFloat(int i) { return Float.intBitsToFloat((int) read(buffer().checkIndex(i, 4), 4)); }
  public ByteBuffer putFloat(float x) { return write(buffer().nextPutIndex(4), 4, Float.floatToIntBits(x)); }
  public ByteBuffer putFloat(int i, float x) { return write(buffer().checkIndex(i, 4), 4, Float.floatToIntBits(x)); }

  public double getDouble() { return Double.longBitsToDouble(read(buffer().nextGetIndex(8), 8)); }
  public double getDouble(int i) { return Double.longBitsToDouble(read(buffer().checkIndex(i, 8), 8)); }
  public ByteBuffer putDouble(double x) { return write(buffer().nextPutIndex(8), 8, Double.doubleToLongBits(x)); }
  public ByteBuffer putDouble(int i, double x) { return write(buffer().checkIndex(i, 8), 8, Double.doubleToLongBits(x)); }

  private ByteBuffer buffer() { return (ByteBuffer) (Object) this; }

  private long read(int at, int size) { return ByteArrays.read(buffer().hb, buffer().offset + at, size, buffer().bigEndian); }

  private ByteBuffer write(int at, int size, long n) {
    ByteArrays.write(buffer().hb, buffer().offset + at, size, buffer().bigEndian, n);
    return buffer();
  }
}
