// SPDX-License-Identifier: Apache-2.0
// Folders that hold a list of the JDK.
import java.util.ArrayList;
public class Inbox {
  static class Folder { ArrayList<Object> mails = new ArrayList<>(); }
  Folder main;
  int quota;
  public boolean valid() { return main == null || (main.mails != null && main.mails.size() <= quota); }
  public void deliver(Folder f) { if (f != null && f.mails != null && f.mails.size() < quota) f.mails.add(null); }
  public void deliverAlways(Folder f) { if (f != null && f.mails != null) f.mails.add(null); }
}
