import java.io.File;

public class Spool {
  public static int share(int people) throws java.io.IOException {
    for (int i = 0; i < 20; i++) File.createTempFile("job", null);
    return 100 / (people - 7);
  }
}
