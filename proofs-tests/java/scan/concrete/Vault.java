// Chance does not find the number, and the solver does not build the object.
public class Vault {
  public Vault(String day) {
    int dashes = 0, digits = 0;
    for (char c : day.toCharArray()) if (c == '-') dashes++; else if (c <= '9') digits++;
    if (dashes != 2 || digits != 8) throw new IllegalArgumentException();
  }

  public void open(int code) { assert code - 1234567 != 7654321; } // bug
}
