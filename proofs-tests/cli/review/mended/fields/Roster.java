// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** Callers can empty the list. */
public class Roster {
    public final List<String> names = new ArrayList<>();
    private int count;

    public void join(String name) {
        if (count < 100) {
            names.add(name);
            count++;
        }
    }

    boolean repOK() {
        return names != null && count == names.size();
    }
}
