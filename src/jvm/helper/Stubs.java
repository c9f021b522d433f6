/** Writes class files: of stubs, whose methods answer from lists, and of these lists. */
final class Stubs {
  private static final int VERSION = 52;
  private static final int PUBLIC = 0x0001, SUPER = 0x0020, SYNTHETIC = 0x1000;
  private static final int ALOAD_0 = 0x2A, GETFIELD = 0xB4, PUTFIELD = 0xB5, INVOKEVIRTUAL = 0xB6, ILOAD = 0x15;

  private static final class Bytes extends java.io.DataOutputStream {
    Bytes() {
      super(new java.io.ByteArrayOutputStream());
    }

    byte[] all() {
      return ((java.io.ByteArrayOutputStream) out).toByteArray();
    }
  }

  private static final class Constants {
    final Bytes bytes = new Bytes();
    final java.util.Map<String, Integer> known = new java.util.HashMap<>();

    private int add(int tag, String text, int... parts) throws java.io.IOException {
      String key = tag + text + java.util.Arrays.toString(parts);
      if (known.containsKey(key)) return known.get(key);
      bytes.writeByte(tag);
      if (tag == 1) bytes.writeUTF(text);
      for (int part : parts) bytes.writeShort(part);
      known.put(key, known.size() + 1);
      return known.size();
    }

    int text(String t) throws java.io.IOException {
      return add(1, t);
    }

    int type(String name) throws java.io.IOException {
      return add(7, "", text(name));
    }

    int field(String owner, String name, String descriptor) throws java.io.IOException {
      int signature = add(12, "", text(name), text(descriptor));
      return add(9, "", type(owner), signature);
    }

    int method(String owner, String name, String descriptor) throws java.io.IOException {
      return add(10, "", type(owner), add(12, "", text(name), text(descriptor)));
    }
  }

  private final String name;
  private final String above;
  private final String[] interfaces;
  private final Constants constants = new Constants();
  private final Bytes fields = new Bytes(), methods = new Bytes();
  private int fieldCount, methodCount;

  private Stubs(String name, String above, String... interfaces) {
    this.name = name;
    this.above = above;
    this.interfaces = interfaces;
  }

  /** From lines "stub name above interface", "answer method descriptor field list mock": the classes by name. */
  static java.util.Map<String, byte[]> written(Iterable<String[]> lines) throws java.io.IOException {
    java.util.Map<String, byte[]> all = new java.util.HashMap<>();
    Stubs last = null;
    for (String[] line : lines)
      if (line[0].equals("stub")) {
        if (last != null) all.put(last.name, last.file());
        last = line[3].equals("-") ? new Stubs(line[1], line[2]) : new Stubs(line[1], line[2], line[3]);
      } else if (line[0].equals("answer")) {
        last.method(line[1], line[2], line[3], line[4], line[5]);
        if (!line[4].equals("-")) all.put(line[4], list(line[4], given(line[2])));
      }
    if (last != null) all.put(last.name, last.file());
    return all;
  }

  private static String given(String descriptor) {
    return descriptor.substring(descriptor.indexOf(')') + 1);
  }

  private static byte[] list(String name, String descriptor) throws java.io.IOException {
    Stubs list = new Stubs(name, "java/lang/Object");
    list.field("value", descriptor);
    list.field("next", "L" + name + ";");
    return list.file();
  }

  private void field(String name, String descriptor) throws java.io.IOException {
    fields.writeShort(PUBLIC | SYNTHETIC);
    fields.writeShort(constants.text(name));
    fields.writeShort(constants.text(descriptor));
    fields.writeShort(0);
    ++fieldCount;
  }

  private void method(String method, String descriptor, String field, String list, String mock) throws java.io.IOException {
    Bytes code = new Bytes();
    if (!mock.equals("-")) loadArguments(code, descriptor);
    if (!list.equals("-")) {
      String type = "L" + list + ";";
      field(field, type);
      int answers = constants.field(name, field, type);
      access(code, GETFIELD, answers);
      code.writeByte(GETFIELD);
      code.writeShort(constants.field(list, "value", given(descriptor)));
      code.writeByte(ALOAD_0);
      access(code, GETFIELD, answers);
      code.writeByte(GETFIELD);
      code.writeShort(constants.field(list, "next", type));
      code.writeByte(PUTFIELD);
      code.writeShort(answers);
    } else if (!given(descriptor).equals("V")) {
      code.writeByte(nothing(given(descriptor).charAt(0)));
    }
    if (!mock.equals("-")) {
      code.writeByte(INVOKEVIRTUAL);
      code.writeShort(constants.method(name, method + "$mock", mock));
    }
    code.writeByte(give(given(descriptor).charAt(0)));
    methods.writeShort(PUBLIC);
    methods.writeShort(constants.text(method));
    methods.writeShort(constants.text(descriptor));
    methods.writeShort(1);
    methods.writeShort(constants.text("Code"));
    methods.writeInt(code.size() + 12);
    methods.writeShort(4 + 2 * descriptor.length());
    methods.writeShort(1 + 2 * descriptor.length());
    methods.writeInt(code.size());
    methods.write(code.all());
    methods.writeInt(0);
    ++methodCount;
  }

  /** The receiver first. The instructions that load are in the order of those that give back. */
  private static void loadArguments(Bytes code, String descriptor) throws java.io.IOException {
    code.writeByte(ALOAD_0);
    int local = 1;
    for (char type : descriptor.substring(1, descriptor.indexOf(')')).replaceAll("\\[*L[^;]*;|\\[+.", "L").toCharArray()) {
      code.writeByte(ILOAD + give(type) - give('I'));
      code.writeByte(local);
      local += type == 'J' || type == 'D' ? 2 : 1;
    }
  }

  private static void access(Bytes code, int how, int field) throws java.io.IOException {
    code.writeByte(ALOAD_0);
    code.writeByte(how);
    code.writeShort(field);
  }

  /** The instruction that gives back what has this descriptor. */
  private static int give(char type) {
    switch (type) {
      case 'J': return 0xAD;
      case 'F': return 0xAE;
      case 'D': return 0xAF;
      case 'L': case '[': return 0xB0;
      case 'V': return 0xB1;
      default: return 0xAC;
    }
  }

  /** The instruction that loads null or 0. */
  private static int nothing(char type) {
    switch (type) {
      case 'J': return 0x09;
      case 'F': return 0x0B;
      case 'D': return 0x0E;
      case 'L': case '[': return 0x01;
      default: return 0x03;
    }
  }

  private byte[] file() throws java.io.IOException {
    Bytes end = new Bytes();
    end.writeShort(PUBLIC | SUPER);
    end.writeShort(constants.type(name));
    end.writeShort(constants.type(above));
    end.writeShort(interfaces.length);
    for (String i : interfaces) end.writeShort(constants.type(i));
    end.writeShort(fieldCount);
    end.write(fields.all());
    end.writeShort(methodCount);
    end.write(methods.all());
    end.writeShort(0);
    Bytes all = new Bytes();
    all.writeInt(0xCAFEBABE);
    all.writeInt(VERSION);
    all.writeShort(constants.known.size() + 1);
    all.write(constants.bytes.all());
    all.write(end.all());
    return all.all();
  }
}
