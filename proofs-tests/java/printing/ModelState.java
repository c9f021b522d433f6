import java.io.PrintStream;
import java.util.Random;

// The models of Random and PrintStream keep the state that later calls depend on.
public class ModelState {
  public static void main(String[] arguments) {
    Random first = new Random(5), second = new Random(5), other = new Random(9);
    first.nextLong();
    PrintStream out = System.out;
    for (Random one : new Random[] {first, second, other, second}) out.println(one.nextInt());
    System.err.close();
    System.err.print("lost");
    out.print("still open, ");
    System.out.write('a');
    out.println();
    System.out.close();
    out.println("lost");
  }
}
