// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

/** Ends the run of a step. No model catches an Error. */
final class Stop extends Error {
  private static final long serialVersionUID = 1;

  enum Kind {
    /** The model has refused. */
    REFUSED,
    /** With these choices the model does not do what the JDK did. */
    DIFFERS,
    /** The JVM has run out of memory, which no model includes. */
    OUT_OF_MEMORY
  }

  final Kind kind;

  Stop(Kind kind, String reason) {
    super(reason, null, false, false);
    this.kind = kind;
  }
}
