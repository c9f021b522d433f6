// SPDX-License-Identifier: Apache-2.0
// A stage that recurses into the next stage, and checks its own step directly.
public class Stage {
  Stage next;
  Stage step;
  Stage parent;
  int cost;
  public boolean valid() { return (step == null || (step.parent == this && step.cost <= cost)) && (next == null || next.valid()); }
  public void raise(int to) { if (next == null && to > cost) cost = to; }
  public void detach() { if (next == null && step != this) parent = null; }
  public void end() { next = null; }
}
