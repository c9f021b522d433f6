// SPDX-License-Identifier: Apache-2.0
/** The number of lines of a document for a pretty printer. */
public class Documents {
  abstract static class Doc {
    abstract int lines();
  }

  static final class Text extends Doc {
    @Override int lines() { return 0; }
  }

  static final class Break extends Doc {
    @Override int lines() { return 1; }
  }

  static final class Indent extends Doc {
    Doc inner;

    @Override int lines() { return inner.lines(); }
  }

  static final class Concat extends Doc {
    Doc left;
    Doc right;

    @Override int lines() { return left.lines() + right.lines(); }
  }

  Doc root;

  public int height() { return 1 + root.lines(); }
}
