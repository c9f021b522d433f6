// SPDX-License-Identifier: Apache-2.0
// A volume with a list of files, and a nested volume that must fit its quota.
class Inode { Volume volume; Inode next; }
public class Volume extends Inode {
  Inode first;
  Volume nested;
  int quota;
  public boolean valid() {
    int n = 0;
    for (Inode at = first; at != null; at = at.next) if (++n > 2 || at.volume != this) return false;
    return nested == null || (nested.volume == this && nested.quota <= quota);
  }
  public void raise(int to) { if (to > quota) quota = to; }
  public void unmount() { if (volume != this) volume = null; }
  public void lower(int to) { quota = to; }
}
