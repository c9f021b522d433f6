// SPDX-License-Identifier: Apache-2.0
#include <heapsum/explore/completions.hpp>

#include <heapsum/semantics/input_heap.hpp>

#include "completions/input_search.hpp"
#include "completions/later_structures.hpp"

namespace heapsum::explore {

using semantics::Config;

Completions::Completions(semantics::Machine& machine, const syntax::Program& program,
                         const guard::Terms& terms, const Budget& budget,
                         std::uint64_t first_list) {
  const InputSearch::Setting setting{semantics::given_inputs(program), terms, budget, first_list};
  whole_ = std::make_unique<InputSearch>(machine, setting);
  later_ = std::make_unique<LaterStructures>(machine, setting);
}

Completions::~Completions() = default;

bool Completions::has_one(Config& c, Result& note) {
  ++questions_;
  std::optional<bool> exists = whole_->ask(c, note);
  later_->ask();
  for (std::uint64_t turn = InputSearch::kFirstTurn; !exists; turn *= 2) {
    if (whole_->has_tree() && later_->refute(c, turn, whole_->work(), note)) {
      whole_->shorten_turns_of_tree();
      exists = false;
    } else {
      exists = whole_->go_on(c, turn, note);
    }
  }
  if (!*exists) ++refused_;
  return *exists;
}

std::optional<Config> Completions::completed(const Config& c, Result& note) {
  return whole_->completed(c, note);
}

Searches Completions::searches() const {
  Searches all = whole_->searches();
  all.questions = questions_;
  all.refused = refused_;
  all.candidates += later_->candidates();
  all.by_later_structure = later_->refutations();
  return all;
}

std::uint64_t Completions::further_steps() const { return later_->steps(); }

}  // namespace heapsum::explore
