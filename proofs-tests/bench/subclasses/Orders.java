// SPDX-License-Identifier: Apache-2.0
/** A visitor counts the articles of an order, which may be bundled or wrapped as gifts. */
public class Orders {
  interface Visitor {
    void article(Article article);

    void gift(Gift gift);

    void bundle(Bundle bundle);
  }

  interface Item {
    void accept(Visitor visitor);
  }

  static final class Article implements Item {
    @Override public void accept(Visitor visitor) { visitor.article(this); }
  }

  static final class Gift implements Item {
    Item content;

    @Override public void accept(Visitor visitor) { visitor.gift(this); }
  }

  static final class Bundle implements Item {
    Item main;
    Item extra;

    @Override public void accept(Visitor visitor) { visitor.bundle(this); }
  }

  static final class Count implements Visitor {
    int articles;

    @Override public void article(Article article) { articles++; }

    @Override public void gift(Gift gift) { gift.content.accept(this); }

    @Override public void bundle(Bundle bundle) {
      bundle.main.accept(this);
      if (bundle.extra != null) {
        bundle.extra.accept(this);
      }
    }
  }

  Item item;

  public int articles() {
    Count count = new Count();
    item.accept(count);
    return count.articles;
  }
}
