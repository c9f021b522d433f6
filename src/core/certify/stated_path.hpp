// SPDX-License-Identifier: Apache-2.0
// The terms that the export states for a path, in the certificate's table.
#pragma once

#include <heapsum/certify/certifier.hpp>
#include <heapsum/report/smt_terms.hpp>

#include "reference/write_log.hpp"

namespace heapsum::certify {

class StatedPath {
 public:
  StatedPath(Vocabulary& words, const Claim& claim);

  /// The conjuncts of the path's tests, oldest first.
  struct Test {
    Term holds;
    bool is_of_fork;  // a hint, which is not trusted
  };
  [[nodiscard]] const std::vector<Test>& tests() const { return tests_; }
  Term all_tests() { return term(graph_.tests); }
  Term bounds() { return term(graph_.bounds); }
  std::optional<Term> result();
  /// Returns formulas which say together that the stated final heap is this one.
  std::vector<Term> has_final_heap(WriteLog& heap);
  /// The same about the names of its entries, which begin with `path`. The first entry for a cell whose guard holds gives its value.
  std::vector<Term> has_named_final_heap(WriteLog& heap, const std::string& path);

 private:
  struct Entry {
    Term holder, guard, value;
  };

  Entry entry_of(const report::smt::Store& store);
  Term term(report::PathGraph::Index root);
  Term translated(Node node);
  void list_tests(const semantics::Config& ended);
  Term agrees(WriteLog& heap, Term holder, ClassId of, FieldSlot slot);
  Term agrees_on_allocated(WriteLog& heap, const report::PathGraph::Object& object);

  Vocabulary& words_;
  TermTable& terms_;
  const report::PathGraph& graph_;
  std::vector<Term> translated_;
  std::vector<Test> tests_;
  std::map<std::pair<ClassId, FieldSlot>, std::vector<report::smt::Store>> stores_;
  std::string path_;  // while the entries get names
  std::map<const report::smt::Store*, Entry> named_;
  std::vector<Term> cells_;  // each says that a named cell is the field of its holder
};

}  // namespace heapsum::certify
