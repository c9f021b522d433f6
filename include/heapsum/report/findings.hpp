// SPDX-License-Identifier: Apache-2.0
// What `heapsum run` found, as plain data: no handles, no solver, no program. It comes in three
// parts: what is known before the first path (Head), each path, and what is known after the last
// (Tail). Writers turn the parts into bytes as they come (writers.hpp); describe.hpp makes paths from
// states that have ended.
//
// All names are the source's: `this.head.next`, `val`, `new Node #2`.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include <heapsum/explore/engine.hpp>
#include <heapsum/semantics/outcome.hpp>

namespace heapsum::report {

struct PlaceInSource {
  std::uint32_t line = 0, column = 0;
  std::string text;    // the expression, on one line, shortened
  std::string file{};  // where it is not the program's; there are no columns then
  std::string
      compiled_text{};  // with a compiler's variables, where `text` has the source's expressions for them
  std::string
      plain_text{};  // without the names that a compiler generated; empty if `text` has none

  /// The reports of `check` and `scan` for people use this text.
  [[nodiscard]] const std::string& readable_text() const {
    return plain_text.empty() ? text : plain_text;
  }
  /// Fingerprints use the text that does not change between releases.
  [[nodiscard]] const std::string& stable_text() const {
    return compiled_text.empty() ? text : compiled_text;
  }
};

/// "12:7", or "Foo.java:12"
std::string shown(const PlaceInSource& where);

/// One case of what a field, a root or a result is: `value` if `guard`. Guards of one list exclude
/// each other and one of them holds on the path. An empty guard is `true`.
struct Case {
  std::string guard;
  std::string value;  // an object's name, null, a boolean or integer expression, "?" = never read
  std::optional<std::size_t> object;  // index into HeapPicture::objects where it is one
  bool operator==(const Case&) const = default;
};

/// What a field, a root or a result holds.
enum class FieldKind : std::uint8_t { truth, number, reference };

struct FieldPicture {
  std::string name;
  std::string type;
  FieldKind kind = FieldKind::reference;
  std::vector<Case> cases;
  bool of_input = false;  // a reference that was not written: whatever the input holds there
  bool is_blank = false;  // a static field of Java that holds null, false or 0
  bool has_plain_guards = false;  // they say only which value the input has there
  bool operator==(const FieldPicture&) const = default;
};

struct ObjectPicture {
  std::string name;
  std::string of;      // class
  bool input = true;   // of the input heap, else made by the program
  std::string exists;  // the guard under which it is part of the input; empty: true
  std::vector<FieldPicture> fields;
  bool operator==(const ObjectPicture&) const = default;
};

/// The heap at the end of a path: everything that is reachable from `this`, the arguments and the
/// result.
struct HeapPicture {
  std::vector<FieldPicture>
      roots;  // this, each parameter (their values at entry), then "result" if there is one
  std::vector<FieldPicture> statics;  // static fields, named C.f, at the end of the path
  std::vector<ObjectPicture> objects;
};

enum class DecisionKind : std::uint8_t {
  equality,
  branch,
  null_check,
  dispatch,
  class_test,
  handler,
  uncaught,
  zero_check,
  bounds,
  join
};

/// As people are told.
constexpr std::string_view word(DecisionKind kind) {
  switch (kind) {
    case DecisionKind::equality: return "equality";
    case DecisionKind::branch: return "branch";
    case DecisionKind::null_check: return "null check";
    case DecisionKind::dispatch: return "dispatch";
    case DecisionKind::class_test: return "class test";
    case DecisionKind::handler: return "handler";
    case DecisionKind::uncaught: return "uncaught";
    case DecisionKind::zero_check: return "zero check";
    case DecisionKind::bounds: return "bounds";
    case DecisionKind::join: return "join";
  }
  return "?";
}

struct Decision {
  DecisionKind kind = DecisionKind::branch;
  bool result = false;
  PlaceInSource where;
  std::string method{};     // dispatch: what runs
  std::string of{};         // handler: the class that it catches · uncaught: that of the exception
  std::uint32_t flows = 0;  // join: so many came together here
  std::string subject{};  // the expression that is tested: the receiver, the divisor, the condition
  std::string plain_subject{};  // as PlaceInSource::plain_text
};

/// "this.head is not null"
std::string sentence(const Decision& decision);

/// Of the flows that came together on a path, the shortest, the shortest first: what each says beyond the conditions before.
struct FlowsThatMet {
  std::size_t condition = 0;  // of the path's, the one that says so
  std::uint32_t flows = 0;    // all of them
  std::vector<std::vector<std::string>> cases;
};

/// A concrete input of a Java program, in Java's terms.
struct JavaInput {
  /// Access paths and their values: s and "ab". What is not named is null, false or 0.
  std::vector<std::pair<std::string, std::string>> assignments;
  HeapPicture picture;
};

/// A concrete input heap. Object 0 is `this`, if there is one.
struct HeapLiteral {
  struct Null {
    bool operator==(const Null&) const = default;
  };
  /// A string of the program, with its quotes.
  struct Constant {
    std::string literal;
    bool operator==(const Constant&) const = default;
  };
  using Value =
      std::variant<Null, std::size_t, bool, std::int64_t, Constant, double>;  // size_t: object
  using Named = std::vector<std::pair<std::string, Value>>;
  struct Object {
    std::string of;
    Named fields;
  };
  std::vector<Object> objects;
  Named arguments;  // by parameter
  Named statics;    // by name C.f
  bool has_this = true;
  std::optional<JavaInput> java{};  // for people; it is not part of the JSON form
};

using semantics::OutcomeKind;

struct PathGraph;

/// A long formula ends in `...` for people. For machines it ends in `#N`, which is a node of the path's graph.
/// With deferred sets it gets a short name instead, and a brief path has no decisions, and its heap only if that is small.
/// An illustrated path is a brief one that has an example in place of a long heap, and a bare one has not even a short heap.
/// A wordless path may have only its outcome and its graph, whose objects may lack their names and the writes that the log has.
enum class Formulas : std::uint8_t { shortened, whole, brief, illustrated, bare, wordless };

struct Equation {
  std::string left, right;
};

/// What a path with deferred sets does. `a.f` is a field at entry, and `a.f@2` the field after write 2.
struct PathLog {
  struct Write {
    std::uint32_t number = 0;
    Equation assignment;
  };
  /// A write that a later one hides. It has no number, and only text shows it.
  struct Overwritten {
    std::uint32_t after = 0, by = 0;  // the numbers of writes
    Equation assignment;
  };
  std::vector<Write> writes{};
  std::string result{};
  std::vector<Equation> definitions{};  // of short names
  std::vector<Equation> late_reads{};   // the cases of those names with an `@` that have few
  std::size_t definitions_of_path =
      0;  // the first so many serve the condition, the writes and the result
  std::size_t definitions_of_objects =
      0;                        // and so many the names of objects too; the rest serve guards
  bool has_late_reads = false;  // some name has an `@`
  bool has_heap = false;        // the finding has the guarded heap
  std::string
      forced_alias{};  // an access path that is too long for --k, unless it has an alias on its way
  std::vector<Overwritten> overwritten{};  // a few, in order
};

/// One input that takes a path, and the heap that its concrete run leaves.
struct PathExample {
  HeapPicture before, after;
};

/// A bound that keeps larger inputs out of a path.
struct BindingBound {
  std::string option;      // "--k 3"
  bool is_certain = true;  // false: the solver cannot tell whether such an input takes the path
};

/// A call of an unfolded invariant. One on the input heap stands for a subtree that the path leaves alone.
struct FoldedCall {
  std::string method;
  std::vector<std::string> arguments;
  std::string guard;                    // empty: it is made whenever its root is not null
  std::string result;                   // empty unless the path fixes it
  std::optional<std::uint32_t> levels;  // that the subtree may have; unset: any number
  bool is_on_changed_heap = false;  // the method has made the call, and its result splits the path
};

/// "ok(this.root.left, null) = true, up to 2 levels"
std::string shown(const FoldedCall& call);

/// The reason why `run --where` lists a path: its witness makes the expression true, or that is left open.
struct Answer {
  std::string open_because{};  // empty: the expression can hold

  [[nodiscard]] bool is_open() const { return !open_because.empty(); }
};

/// The paths that have an Answer, whether they are shown or not.
struct AnswerCounts {
  std::uint64_t holds = 0, open = 0;  // of the complete paths
};

struct PathFinding {
  std::uint64_t number = 0;  // from 1, depth first
  OutcomeKind outcome = OutcomeKind::returned;
  std::string value;                   // returned: the value; empty for a void method
  std::string printed{};               // by a Java program in concrete mode
  std::string exception;               // uncaught exception: its class
  std::string bound;                   // cut: "k", "unwind of method C.m", "unwind of loop"
  std::optional<PlaceInSource> where;  // where it ended, unless returned
  bool certain = true;                 // false: rests on a query that was answered `unknown`
  bool heaps_left_out = false;         // a larger input may take this path
  std::vector<std::string> condition;  // conjuncts; empty: every input
  std::vector<FlowsThatMet> met{};     // where somebody asked for them
  std::vector<Decision> decisions;
  HeapPicture heap;
  std::optional<HeapLiteral> witness;
  std::optional<PlaceInSource> thrown_at{};  // in a library, to which `where` led
  std::shared_ptr<const PathGraph> graph{};  // with Formulas::whole
  std::optional<PathLog> log{};
  /// The access paths in its texts that end in a private field of the JDK, such as "this.map.table".
  std::vector<std::string> library_fields{};
  std::vector<FoldedCall> folded{};
  std::optional<PathExample> example{};       // with Formulas::illustrated
  std::optional<BindingBound> left_out_by{};  // after task::LargerInputs::mark
  std::optional<Answer> answer{};
};

struct Options {
  std::string mode;
  std::string merge{};      // calls, all; empty: states are not joined
  std::string invariant{};  // guard, search, unfold; empty: it is run on every path
  std::optional<std::uint32_t> k, unwind;
  std::map<std::string, std::uint32_t> scope;
  std::optional<std::uint32_t> call_depth, branch_bound, max_pc;  // where they were asked for
  bool branches_in_a_row = true;
  std::optional<std::uint32_t> max_array_length;     // where the program has arrays
  std::optional<std::uint32_t> max_string_length{};  // where it is given
  bool symbolic_null = true, symbolic_alias = true;
  std::vector<std::string> assumed;        // invariants of the input, "C.m"
  std::vector<std::string> by_contract{};  // methods that were run by their contract, "C.m"
  std::vector<std::string> regions{};      // named parts of the input that share no object
  // What unknowns of abstract types of the Java runtime were, in Java: java.util.List, java.util.ArrayList
  std::map<std::string, std::vector<std::string>> implementations{};
  std::optional<std::uint64_t> max_paths;
  std::optional<std::uint64_t> max_memory_bytes;  // unset: nobody asked for it
  std::optional<double> timeout_seconds;
  std::optional<std::uint64_t> max_work{};
  bool has_lawful_elements = false;
  std::string why_not_unfolded{};      // where another strategy has taken over
  bool keeps_invariants = false;       // they are asserted after the method
  std::vector<std::string> implied{};  // what is assumed beside them: "a tree along left and right"
};

/// A question to the solver that took long.
struct SlowQuestion {
  double seconds = 0;
  std::string answerer;
  std::size_t conjuncts = 0;
  std::string where;
};

struct Stats {
  std::uint64_t complete = 0, cut = 0, excluded = 0;
  std::map<OutcomeKind, std::uint64_t> by_outcome;  // of the complete ones
  std::uint64_t states = 0, steps = 0;
  std::map<std::string, std::uint64_t> joins{};  // of states that met, by what came of it
  std::map<std::string, std::uint64_t>
      search{};  // of inputs that satisfy the invariant; empty: none was made
  std::map<std::string, std::uint64_t> unfolding{};  // empty unless the invariant is unfolded
  std::map<std::string, std::uint64_t> queries;      // by who answered
  std::map<std::string, std::uint64_t> rules;        // how often each fired; only those that did
  double seconds = 0, solver_seconds = 0;
  std::map<std::string, double> seconds_by;    // of the solvers; for people only
  std::map<std::string, std::uint64_t> parts;  // of numbers, by who answered them; for people only
  std::vector<SlowQuestion> slowest;           // to the solver, the slowest first; for people only
  std::uint64_t peak_memory_bytes = 0;
  std::map<std::string, std::uint64_t> splits{};  // of aliases, by kind; for people only
};

/// What is known before the first path.
struct Head {
  std::string tool_version, solver_version;
  std::string file, entry;  // entry: "C.m"
  Options options;
  std::string question{};  // the expression of --where
};

/// What is known after the last path.
struct Tail {
  explore::Stop stop = explore::Stop::finished;
  std::vector<std::string> reasons;  // why not everything is covered, one sentence each
  Stats stats;
  std::string sets{};  // of a summary: task::sets_in_use
  std::optional<AnswerCounts> answers{};
  /// Nothing was left unexplored; bounds may still have cut paths.
  [[nodiscard]] bool complete() const { return stop == explore::Stop::finished; }
};

}  // namespace heapsum::report
