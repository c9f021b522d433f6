// SPDX-License-Identifier: Apache-2.0
// A folder that is an entry itself, and whose entry must fit its quota.
class Entry { Folder folder; int bytes; long touched; }
public class Folder extends Entry {
  private Entry entry;
  private int quota;
  public boolean valid() { return quota >= 0 && (entry == null || (entry.folder == this && entry.bytes <= quota)); }
  public void grow(int to) { if (entry != this) bytes = to; }
  public void orphan() { if (entry != this) folder = null; }
  public void touch(long now) { touched = now; }
  public void raise(int to) { if (to > quota) quota = to; }
  public void lower(int to) { if (to >= 0) quota = to; }
  public void create() { Entry e = new Entry(); e.folder = this; entry = e; }
  public void growRoot(int to) { if (folder == null) bytes = to; }
  public void growByHelper(int to) { if (entry != this) put(this, to); }
  public void growByArray(int to) { Entry[] all = {this}; if (entry != this) for (Entry e : all) e.bytes = to; }
  public void growByLambda(int to) { Runnable r = () -> bytes = to; if (entry != this) r.run(); }
  public void growByEntry(int to) { if (entry != null && entry != this) entry.folder.bytes = to; }
  private static void put(Entry e, int to) { e.bytes = to; }
}
