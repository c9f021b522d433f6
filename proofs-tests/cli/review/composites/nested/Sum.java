// SPDX-License-Identifier: Apache-2.0
// A sum that is a term itself, and whose base class checks the operand.
class Term { Operation parent; int depth; }
abstract class Operation extends Term { Term operand; boolean isLinked() { return operand == null || (operand.parent == this && operand.depth > depth); } }
public class Sum extends Operation {
  public boolean valid() { return isLinked(); }
  public void lift() { if (depth > 0) depth--; }
  public void simplify() { operand = null; }
}
