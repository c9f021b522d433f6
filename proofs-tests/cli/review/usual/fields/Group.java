// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

public class Group {
  public final List<String> members = new ArrayList<>();
}
