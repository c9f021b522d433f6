// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** A getter of the enum returns the list whose size the checker reads. */
public class Course {
  public enum Track {
    BASIC;
    private final List<String> lessons = new ArrayList<>(List.of("intro"));
    public List<String> lessons() { return lessons; }
  }
  private final Track track = Track.BASIC;
  public int share() { return 100 / track.lessons.size(); }
  boolean repOK() { return track != null && !track.lessons.isEmpty(); }
}
