/** An exception that the virtual machine raises has its own class, although the program never names that class. */
public class RaisedClasses {
  static void fail(int how, int[] none, Object[] texts) {
    if (how == 0) none[0] = 1;
    if (how == 1) how = 1 / (how - 1);
    if (how == 2) texts[how] = null;
    if (how == 3) texts = (Object[]) (Object) "text";
    if (how == 4) none = new int[-how];
    if (how == 5) texts[0] = new int[0];
  }

  public static void main(String[] words) {
    for (int how = 0; how < 6; how++) {
      try {
        fail(how, null, new String[1]);
      } catch (RuntimeException e) {
        System.out.println(e.getClass().getName());
      }
    }
  }
}
