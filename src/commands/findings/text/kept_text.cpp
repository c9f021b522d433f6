// SPDX-License-Identifier: Apache-2.0
#include "kept_text.hpp"

#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/text/text_layout.hpp>

namespace heapsum::report {

/// In a balanced tree a short descent also limits the height. So the levels come last where the method was cut.
std::string covered_inputs(const MethodCheck& m) {
  const Options& o = m.options;
  const bool counts_levels = o.invariant == "unfold" || !o.why_not_unfolded.empty();
  if (m.gate() != Verdict::within_bounds || (!counts_levels && !o.keeps_invariants) ||
      m.has_other_passes)
    return {};
  const std::string method = m.entry.substr(m.entry.rfind('.', m.entry.find('(')) + 1);
  const bool is_cut = m.cut > 0 && o.unwind;
  std::vector<std::string> limits;
  if (o.k)
    limits.push_back(counts_levels
                         ? "up to " + counted(*o.k, "level")
                         : fmt::format("access paths of up to {}", counted(*o.k, "field")));
  for (const auto& [name, count] : o.scope)
    limits.push_back(fmt::format("at most {} of {}", counted(count, "object"),
                                 name == "*" ? "each class" : name));
  if (o.max_array_length)
    limits.push_back(fmt::format(
        "arrays of up to {} and strings of up to {}", counted(*o.max_array_length, "element"),
        counted(o.max_string_length.value_or(*o.max_array_length), "character")));
  const std::string sizes = fmt::format("{}", fmt::join(limits, ", "));
  if (!is_cut)
    return "covered: every valid input" +
           (sizes.empty() ? "" : (counts_levels ? " of " : " with ") + sizes);
  return fmt::format(
      "covered: the valid inputs on which {} at most {} iterations or nested calls{}",
      method + (counts_levels ? " needs" : " and the assumed invariant need"), *o.unwind,
      sizes.empty() ? "" : ", and which have " + sizes);
}

std::string proved_for_any_size(const MethodCheck& m, const Induction& proof) {
  if (proof.shows != Induction::Shows::all)
    return fmt::format("some properties are proved for {} of every size", proof.structures);
  const bool may_break_others =
      m.extents && m.extents->invariant.kind == Extent::Kind::open && proof.other_passes.empty();
  const std::string kept = may_break_others ? "the invariant of its own operands"
                           : proof.other_passes.empty()
                               ? "the invariant"
                               : fmt::format("{}", fmt::join(proof.passes, ", "));
  return fmt::format(
      "{}proved for {} of every size: it {}ends, and {}{}", may_break_others ? "partly " : "",
      proof.structures, m.options.keeps_invariants ? fmt::format("keeps {}, ", kept) : "",
      m.verdict == Verdict::violation ? "fails only as listed" : "cannot fail",
      proof.is_depth_open ? " unless the stack is full; the depth of its recursion is not proved"
                          : "");
}

std::string failure_sentence(const Breakage& b) {
  const std::string on = b.node.empty() ? "" : " on " + b.node;
  if (b.how == Breakage::How::never_ends)
    return fmt::format("the invariant never returns: it comes back here{}, in the same state", on);
  const bool is_test = b.result.starts_with("is ");
  return fmt::format(
      "{} {}{}{}", b.test.readable_text(), b.result.empty() ? "fails" : b.result, on,
      b.how == Breakage::How::fails && is_test ? ", and the invariant ends in an error" : "");
}

std::string without_write(const Breakage& b) {
  if (b.writes.empty()) return "none";
  return fmt::format("none of {}; the method wrote these:",
                     b.node.empty() ? "that object" : b.node);
}

}  // namespace heapsum::report
