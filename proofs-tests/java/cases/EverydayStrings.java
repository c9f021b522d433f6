// extension violation 4; mode violation 5; command violation 6; sanitize violation 7; label violation 8; second violation 9; greeting safe; far inconclusive; farTail inconclusive; pairs violation 13; built violation 14
/** The failures of far and farTail are beyond every bound that is tried, so a proof would be wrong. */
public class EverydayStrings {
  public static String extension(String f) { if (f == null || !f.startsWith("report")) return ""; return f.substring(f.lastIndexOf('.')); }
  public static int mode(String s) { if (s == null) return 0; return 10 / (s.trim().equalsIgnoreCase("disabled") ? 0 : 1); }
  public static int command(String s) { if (s == null) return 0; switch (s.toLowerCase()) { case "start": return 1; case "shutdown": throw new AssertionError(); default: return 0; } }
  public static void sanitize(String s) { if (s != null) assert !s.replace("../", "").contains("../"); }
  public static void label(int n) { assert !("item-" + n).equals("item-4711"); }
  public static char second(String s) { if (s == null) return 0; String[] w = s.trim().split("\\s+"); return w[0].equals("select") ? w[1].charAt(0) : 0; }
  public static void greeting(String name) { if (name != null) assert ("hi " + name + "!").startsWith("hi"); }
  public static void far(String s) { if (s != null && s.length() > 400) assert s.substring(1).indexOf('x') < 390; }
  public static void farTail(String s) { if (s != null && s.length() > 400) assert !("a" + s).endsWith("z"); }
  public static void pairs(String s) { if (s != null && s.length() == 2) assert s.codePointCount(0, 2) == 2; }
  public static void built(StringBuilder b) { if (b != null) assert !b.append('!').toString().equals("\u20ac!"); }
}
