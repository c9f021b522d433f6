// SPDX-License-Identifier: Apache-2.0

/** The fact or bound of --inputs built that a walk does not keep. jvm/fuzzer.hpp has the same list. */
enum Liberty {
  NONE, CALLBACKS, ITERATION, TIES, ALIASES, NULL
}
