// SPDX-License-Identifier: Apache-2.0
// No class has both bounds. A class of the caller may weigh nothing, so the method must not pass.
public class NoClass {
  public interface Named {
    int id();
  }

  public interface Weighed {
    int weight();
  }

  public <T extends Named & Weighed> int share(T item) {
    return 6 / item.weight();
  }
}
