// SPDX-License-Identifier: Apache-2.0
// What `heapsum diff` found, as plain data: two policies on one program, step by step. Writers turn
// it into bytes; describe makes a disagreement from the states that part.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include <heapsum/bisim/check.hpp>
#include <heapsum/guard/formula.hpp>
#include <heapsum/report/findings.hpp>
#include <heapsum/syntax/ast.hpp>

namespace heapsum::report {

/// How a state came about, one line an event: what an unknown was found to be, what was decided.
struct Derivation {
  std::string policy;
  std::vector<std::string> events;
};

/// The verdicts. Within bounds: only bounds that the user accepts have cut paths.
inline constexpr const char* kRelated = "related";
inline constexpr const char* kRelatedWithinBounds = "related within bounds";
inline constexpr const char* kRelatedOnSamples = "related on samples";
inline constexpr const char* kCertified = "certified";
inline constexpr const char* kDisagreement = "disagreement";
inline constexpr const char* kNotAllCompared = "inconclusive";

inline bool is_related(const std::string& verdict) {
  return verdict == kRelated || verdict == kRelatedWithinBounds || verdict == kRelatedOnSamples ||
         verdict == kCertified;
}

/// The counts of sampled walks.
struct SampledPaths {
  std::uint64_t seed = 0;
  std::uint64_t paths = 0;  // that agree to their end, or to where a bound cuts them
  std::uint64_t flows = 0;
  std::uint64_t at_bound = 0;  // paths on which --k or --scope kept an object out
  std::uint64_t given_up = 0;
  std::uint32_t depth = 0;  // of the deepest input
  std::uint64_t work = 0;
};

/// The counts of --certify.
struct CertifiedPaths {
  std::uint64_t paths = 0, witnesses = 0;
  std::uint64_t refuted = 0;                    // queries
  std::map<std::string, std::uint64_t> open{};  // checks without an answer, by their reason
  std::uint64_t unsupported = 0, cut = 0, excluded = 0;  // paths
};

struct DiffFindings {
  std::string file, entry, left, right;
  Options options;
  std::string verdict;
  std::vector<std::string> reasons;
  std::uint64_t pairs = 0, left_ended = 0, right_ended = 0, came_back = 0;

  struct Disagreement {
    std::string what{};  // which direction fails
    std::uint64_t steps = 0;
    bisim::Parting parting{};
    std::vector<Derivation> derivations{};  // of the states that there are
    std::optional<HeapLiteral> heap{};
  };
  std::optional<Disagreement> disagreement;
  bool has_published_rule = false;
  std::string sets{};  // of a summary: task::sets_in_use
  std::optional<std::uint32_t>
      related_k{};  // the largest k at which all states were compared, and are related
  std::optional<SampledPaths> sampled{};
  std::string
      to_accept{};  // the value of --accept, if only cuts keep the policies from being related
  std::optional<CertifiedPaths> certified{};
  bool compares_ends =
      false;  // of paths, for an unfolded invariant; a pair is then a lazy path with its path
};

/// The result of `diff --random`.
struct RandomDiffFindings {
  std::string left, right;
  Options options;  // max_work is that of one program
  bool has_published_rule = false;
  std::uint64_t seed = 0, wanted = 0;
  std::string verdict;
  std::vector<std::string> reasons;  // why it ended early
  std::uint64_t related = 0;         // programs
  std::uint64_t discarded = 0;  // programs that were compared only in part, without a disagreement
  std::uint64_t pairs = 0;
  std::map<std::string, std::uint64_t> rules;  // of the two policies, with how often each fired

  struct Counterexample {
    std::uint64_t number;  // in the series, from 1
    std::string program;   // shrunk
    DiffFindings findings;
  };
  std::optional<Counterexample> counterexample;
  std::string sets{};
  SampledPaths sampled{};  // of all programs
  bool has_only_samples = false;
  std::optional<CertifiedPaths> certified{};  // of the certified programs
};

/// A side of the comparison: its name and the table of its formulas.
struct DiffSide {
  const std::string& name;
  const guard::Terms& terms;
};
/// Without the heap, which takes a model.
DiffFindings::Disagreement describe(const syntax::Program& program, const bisim::Disagreement& d,
                                    const DiffSide& left, const DiffSide& right);

/// Returns the bounds and assumptions as a list, such as "k 3, unwind 4".
std::string bounds_of_diff(const Options& options);

void write_text(const DiffFindings& findings, std::ostream& out);
void write_json(const DiffFindings& findings, std::ostream& out);
void write_text(const RandomDiffFindings& findings, std::ostream& out);
void write_json(const RandomDiffFindings& findings, std::ostream& out);

}  // namespace heapsum::report
