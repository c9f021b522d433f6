// SPDX-License-Identifier: Apache-2.0
// A stage whose actors override the method that dismisses them.
public class Stage {
  public static class Actor { Stage stage; int pay; void dismiss() {} }
  public static final class Guest extends Actor { @Override void dismiss() { stage = null; } }
  private Actor lead;
  public boolean valid() { return lead == null || (lead.stage == this && lead.pay >= 0); }
  public void hire(Guest g) { if (g != null && g.stage == null) { g.stage = this; g.pay = 0; lead = g; } }
  public void dismissAny(Actor a) { if (a != null) { if (a == lead) lead = null; a.dismiss(); } }
  public void dismissOwn(Actor a) { if (a != null && a.stage == this) { if (a == lead) lead = null; a.dismiss(); } }
  public void dismissOnly(Actor a) { if (a != null && a.stage == this) a.dismiss(); }
}
