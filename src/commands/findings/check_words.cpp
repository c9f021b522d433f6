// SPDX-License-Identifier: Apache-2.0
// The words of verdicts, and an input on one line.
#include <heapsum/findings/check.hpp>

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/describe.hpp>

#include <heapsum/report/text/text_layout.hpp>

namespace heapsum::report {

const char* word(Verdict verdict) {
  switch (verdict) {
    case Verdict::safe: return "safe";
    case Verdict::within_bounds: return "safe within bounds";
    case Verdict::violation: return "violation";
    case Verdict::inconclusive: return "inconclusive";
  }
  return "?";
}

const char* word(Induction::Shows shows) {
  switch (shows) {
    case Induction::Shows::nothing: return "nothing";
    case Induction::Shows::part: return "part";
    case Induction::Shows::all: return "all";
  }
  return "?";
}

const char* word(Standing standing) {
  switch (standing) {
    case Standing::pass: return "pass";
    case Standing::fail: return "fail";
    case Standing::open: return "open";
    case Standing::not_reached: return "not reached";
  }
  return "?";
}

const char* word(Label label) {
  switch (label) {
    case Label::bug: return "bug";
    case Label::broken_law: return "broken law";
    case Label::rejected_argument: return "rejected argument";
    case Label::unreached_state: return "unreached state";
    case Label::null_argument: return "null argument";
  }
  return "?";
}

std::string title(const Defect& defect) {
  if (defect.is_of_law()) return defect.cause->law + " law";
  return defect.is_endless_loop() ? "endless loop" : with_exception(defect.kind, defect.exception);
}

std::string hash_of(const std::string& text) {
  std::uint64_t hash = 14695981039346656037U;  // FNV-1a
  for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 1099511628211U;
  return fmt::format("{:016x}", hash);
}

std::string rule_id(OutcomeKind kind) {
  if (kind == OutcomeKind::cut) return "endless-loop";
  std::string id(word(kind));
  std::ranges::replace(id, ' ', '-');
  return id;
}

const char* word(Extent::Kind kind) {
  constexpr std::array kWords{"every size", "bounded", "open", "broken"};
  return kWords.at(static_cast<std::size_t>(kind));
}

const char* word(ContentsClaim::Kind kind) {
  constexpr std::array kWords{"every size", "open", "broken", "not covered"};
  return kWords.at(static_cast<std::size_t>(kind));
}

const Defect* defect_of(const CheckFindings& findings, const Property& p) {
  const auto at = std::ranges::find_if(findings.defects, [&](const Defect& d) {
    return d.kind == p.kind && d.where.text == p.where.text && shown(d.where) == shown(p.where);
  });
  return at == findings.defects.end() ? nullptr : &*at;
}

std::string shown(const CheckFindings& findings, const PlaceInSource& where) {
  if (where.file.empty()) return fmt::format("{}:{}", findings.file, shown(where));
  return shown(findings.sources, where);
}

std::string shown(const std::map<std::string, SourceFile>& sources, const PlaceInSource& where) {
  const auto source = sources.find(where.file);
  return source == sources.end() ? shown(where)
                                 : shown({where.line, where.column, {}, source->second.path});
}

}  // namespace heapsum::report
