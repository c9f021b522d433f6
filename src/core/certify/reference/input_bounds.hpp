// SPDX-License-Identifier: Apache-2.0
// The inputs that the options and attributes admit, as a constraint for each reference that a run reads (docs/reference/semantics.md, S11
// and S18). A reference is *fresh* if it is an input object that the run has not seen. Its depth is then one more than its holder's.
#pragma once

#include "reference/write_log.hpp"

namespace heapsum::certify {

/// A reference that may come from the input.
struct Sighting {
  Term value = kNull, is_initial = kTrue;
  ClassId type{};
  Cell cell{};                                   // a parameter has no holder
  std::uint32_t region = 0, element_region = 0;  // as declared
  bool operator==(const Sighting&) const = default;
};

struct Admission {
  Term assumed = kTrue;  // attributes, regions, --no-symbolic-null and --no-symbolic-alias
  Term heaps = kTrue;    // --k and --scope
  Term arrays = kTrue;   // --max-array-length
};

class InputBounds {
 public:
  explicit InputBounds(Vocabulary& words);

  /// Begins another run. It reuses the terms of the last one as long as their sightings agree.
  void restart() { count_ = given_; }
  Admission admit(const Sighting& next);

 private:
  struct Seen : Sighting {
    std::uint32_t
        step = 0,
        deepest =
            0;  // what it adds to the depth, and the most depth that it may have if it is fresh
    bool is_exclusive = false;
    std::optional<Term> fresh{};
    std::map<std::uint32_t, Term> deep{};  // it is fresh, and has at least this depth
    Term in_region = kNull, elements_in_region = kNull;
    Admission admission{};
  };

  /// Returns the sightings before `end` that may be the first of this reference's object.
  std::vector<std::size_t> origins(Term reference, ClassId type, std::size_t end);
  Term is_fresh(std::size_t i);
  Term is_deep(std::size_t i, std::uint32_t depth);
  Term has_admitted_class(std::size_t i);
  Term has_admitted_aliases(std::size_t i);
  Term is_in_its_region(std::size_t i);
  Term is_within_scope(std::size_t i, ClassId of);
  Term has_admitted_length(std::size_t i, ClassId of);
  Admission admission_of(std::size_t i);

  Vocabulary& words_;
  TermTable& terms_;
  const syntax::Program& program_;
  std::vector<Seen> seen_;
  std::size_t given_, count_;
};

}  // namespace heapsum::certify
