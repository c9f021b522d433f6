// SPDX-License-Identifier: Apache-2.0
// A list of tasks with positive weights, and an enum of the program's own.
class Tasks {
  enum Level {
    LOW(1), MIDDLE(2), HIGH(0);

    final int weight;

    Level(int weight) {
      this.weight = weight;
    }
  }

  static final Level USUAL = Level.LOW;

  static class Task {
    Level level;
    int weight;
    Task next;
  }

  Task first;

  boolean valid() {
    return allWeighed(first);
  }

  private boolean allWeighed(Task t) {
    return t == null || (t.weight > 0 && t.level != null && allWeighed(t.next));
  }

  void weighUsual() {
    if (first != null) first.weight = first.level == USUAL ? 1 : 0;
  }

  void weighByField() {
    if (first != null) first.weight = first.level.weight;
  }

  void weighByOrdinal() {
    if (first != null) first.weight = first.level.ordinal() + 1;
  }

  void weighBySwitch() {
    if (first == null) return;
    switch (first.level) {
      case LOW: first.weight = 1; break;
      case MIDDLE: first.weight = 2; break;
      default: first.weight = 0;
    }
  }

  void promote() {
    if (first != null) first.level = Level.values()[first.level.ordinal() + 1];
  }

  void weighByOrder() {
    if (first != null) first.weight = first.level.compareTo(Level.MIDDLE) + 1;
  }
}
