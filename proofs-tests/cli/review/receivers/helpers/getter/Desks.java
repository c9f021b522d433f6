// SPDX-License-Identifier: Apache-2.0
// The helper of Desk.
final class Desks {
  static Desk below(Desk d) { return d.below; }
}
