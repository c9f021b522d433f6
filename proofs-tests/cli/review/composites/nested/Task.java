// SPDX-License-Identifier: Apache-2.0
// A task that declares its owner field itself, and checks only its own subtask.
public class Task {
  private Task parent;
  private Task subtask;
  private int due;
  public boolean valid() { return subtask == null || (subtask.parent == this && subtask.due <= due); }
  public void postpone(int to) { if (to > due) due = to; }
  public void detach() { if (subtask != this) parent = null; }
  public void finish() { subtask = null; }
}
