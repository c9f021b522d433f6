// SPDX-License-Identifier: Apache-2.0
#include "program_generator.hpp"

namespace heapsum::testing {

rc::Gen<syntax::Program> programs(const Vocabulary& vocabulary) {
  return rc::gen::map(rc::gen::scale(10.0, rc::gen::container<std::vector<std::uint32_t>>(
                                               rc::gen::inRange<std::uint32_t>(0, 1000))),
                      [vocabulary](const std::vector<std::uint32_t>& choices) {
                        return make_program(choices, vocabulary);
                      });
}

}  // namespace heapsum::testing
