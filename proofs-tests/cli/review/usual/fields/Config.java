// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** A singleton in a holder has a public list. */
public class Config {
  private static class Holder {
    static final Config INSTANCE = new Config();
  }
  public static Config get() { return Holder.INSTANCE; }
  private Config() {}
  public final List<String> paths = new ArrayList<>(List.of("."));
  public int share() { return 100 / paths.size(); }
  boolean repOK() { return !paths.isEmpty(); }
}
