// SPDX-License-Identifier: Apache-2.0
// From ended paths to findings: names, conditions and heaps in the words of the source.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/guard/formula.hpp>
#include <heapsum/report/findings.hpp>
#include <heapsum/report/front_end.hpp>
#include <heapsum/semantics/config.hpp>
#include <heapsum/semantics/input_heap.hpp>

namespace heapsum::report {

PlaceInSource describe(const FrontEnd& source, syntax::ExprId where);
PlaceInSource located(const syntax::Program& program, syntax::ExprId at,
                      FrontEnd::Expression shown);

/// The places of a program, each described once, however many paths come through it.
class DescribedPlaces {
 public:
  explicit DescribedPlaces(std::shared_ptr<const FrontEnd> source) : source_(std::move(source)) {}

  [[nodiscard]] const syntax::Program& program() const { return source_->program(); }
  [[nodiscard]] const FrontEnd& source() const { return *source_; }
  /// "C.m"
  [[nodiscard]] std::string entry() const;
  const PlaceInSource& operator[](syntax::ExprId where);
  /// True for code that is not the user's, or that is about something generated. Reports for people leave it out.
  bool is_internal(syntax::ExprId where);
  /// Returns the expression that a decision of this kind tests there.
  const std::string& subject(syntax::ExprId where, DecisionKind kind);
  /// Returns that expression without generated names, or an empty string if it has none.
  std::string plain_subject(syntax::ExprId where, DecisionKind kind);

 private:
  struct Described {
    PlaceInSource place;
    bool is_internal = false;
    std::map<DecisionKind, std::string> subjects{};
  };
  Described& described(syntax::ExprId where);

  std::shared_ptr<const FrontEnd> source_;
  std::unordered_map<syntax::ExprId, Described> described_{};
};

/// If the path fails inside a library, returns the user's call that led there.
/// `input` is called only if a concrete run must find that call.
std::optional<syntax::ExprId> library_call(
    const FrontEnd& source, const semantics::Config& ended,
    const std::function<std::optional<semantics::InputHeap>()>& input);

PathFinding describe(DescribedPlaces& places, const guard::Terms& terms, std::uint64_t number,
                     const semantics::Config& ended);
/// The same with Formulas::whole, and without a number. `shown` is the state after explore::settle.
PathFinding describe_whole(DescribedPlaces& places, const guard::Terms& terms,
                           const semantics::Config& ended, const semantics::Config& shown);
/// The same, and the heap of the path's first state. Both refer to one graph.
std::pair<PathFinding, HeapPicture> describe_whole(DescribedPlaces& places,
                                                   const guard::Terms& terms,
                                                   const semantics::Config& ended,
                                                   const semantics::Config& shown,
                                                   const semantics::Config& start);

/// Returns the condition with the short names and the writes that it mentions, for a report without the rest of the path.
std::vector<std::string> closed_condition(const PathFinding& path);

/// A value in a state of a concrete run.
std::string describe(const DescribedPlaces& places, const guard::Terms& terms,
                     const semantics::Config& c, const semantics::Value& v);
/// What a concrete run changed in the objects of its input, which it keeps: "this.head: null → new Node #1".
std::vector<std::string> changes(const DescribedPlaces& places, const guard::Terms& terms,
                                 const semantics::Config& c);

HeapLiteral describe(const syntax::Program& program, const semantics::InputHeap& input);
/// The same, with its Java form if the program is Java.
HeapLiteral describe(const DescribedPlaces& places, const semantics::InputHeap& input);
/// The input on one line: what is not null, false or 0 and what points to the same object.
std::string in_one_line(const HeapLiteral& heap);
/// Names to classes and fields; the error names what the program does not have or has otherwise.
Result<semantics::InputHeap, std::string> resolve(const syntax::Program& program,
                                                  const HeapLiteral& literal);

}  // namespace heapsum::report
