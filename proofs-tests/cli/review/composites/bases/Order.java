// SPDX-License-Identifier: Apache-2.0
// An order and its line, which share a base class with an identifier.
abstract class Entity { int id; boolean isSaved() { return id > 0; } }
public class Order extends Entity {
  static final class Line extends Entity { Order order; }
  private Line line;
  public boolean valid() { return isSaved() && (line == null || (line.order == this && line.isSaved())); }
  public void save(int key) { if (key > 0) id = key; }
  public void saveLine(int key) { if (line != null && key > 0) line.id = key; }
}
