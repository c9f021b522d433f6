import java.io.*;
import java.nio.*;
import java.util.Arrays;

public class Bytes {
  // judges java/io/DataOutputStream:
  // judges java/io/DataInputStream:
  // with: 0x8182838485868788L
  public static long streamed(long n) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeShort((int) n); out.writeInt((int) n); out.writeChar((int) n); out.writeLong(n); out.writeShort(-2);
    out.writeFloat(1.5f); out.writeDouble(-7.25);
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
    return in.readLong() ^ in.readShort() ^ in.readInt() ^ in.readChar() ^ in.readUnsignedShort() ^ (long) (in.readFloat() * in.readDouble());
  }

  // with: "a\0\u00e9\u20ac"
  // with: ""
  // concrete only
  public static String text(String s) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new DataOutputStream(bytes).writeUTF(s);
    return new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())).readUTF() + bytes.size();
  }

  // judges java/nio/ByteBuffer:
  // with: 0x8182838485868788L, true
  // with: 0x8182838485868788L, false
  public static long buffered(long n, boolean isLittle) {
    ByteBuffer b = ByteBuffer.allocate(28).order(isLittle ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
    b.putShort((short) n).putInt((int) n).putChar((char) n).putLong(n).putFloat(1.5f).putDouble(-7.25).flip();
    return b.getLong() ^ b.getShort() ^ b.getInt() ^ b.getChar() ^ (long) (b.getFloat() * b.getDouble()) ^ b.get(0);
  }

  // judges java/nio/Buffer:
  // with: 1
  // with: 3
  // concrete only
  public static long indexed(int i) {
    byte[] bytes = new byte[12];
    ByteBuffer b = ByteBuffer.wrap(bytes, 2, 10).slice().put(new byte[] {1, 2});
    return b.putLong(i, -77).getInt(i + 4) + b.putInt(i, 1 << 20).getShort(i) + b.putShort(i, (short) -3).getChar(i) + b.putChar(i, 'x').getLong(i)
        + (long) (b.putFloat(i, 2.5f).getDouble(i) + b.putDouble(i, 1e5).getFloat(i)) + Arrays.hashCode(bytes);
  }
}
