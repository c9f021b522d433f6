// SPDX-License-Identifier: Apache-2.0
// What `heapsum check` found, as plain data: verdicts, properties, defects. Writers turn it into bytes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include <heapsum/findings/grounds.hpp>
#include <heapsum/findings/state_search.hpp>
#include <heapsum/java/scenario.hpp>
#include <heapsum/report/findings.hpp>

namespace heapsum::report {

/// Within bounds: safe but for what the user accepts that the bounds leave out.
enum class Verdict : std::uint8_t { safe, within_bounds, violation, inconclusive };

/// Of a property. Open: nothing was found, but not everything was looked at.
enum class Standing : std::uint8_t { pass, fail, open, not_reached };

/// What a failure of a Java method means for its author, the most convincing first (docs/scan.md).
enum class Label : std::uint8_t {
  bug,
  broken_law,
  rejected_argument,
  unreached_state,
  null_argument
};

/// How a Java failure came about. Its label is derived from this.
struct Cause {
  struct Frame {
    std::string owner;   // an internal name
    std::string method;  // as lowering or a JVM names it
    std::uint32_t line = 0;
    bool is_users = false;
    std::optional<std::uint32_t> instruction{};  // its offset in the bytecode, if a path tells it
  };
  /// The `throw` by which a handler passed the failure on. Earlier releases took it for the defect.
  struct Rethrow {
    std::string title, text;
  };

  std::vector<Frame> stack{};                 // the innermost first, without generated methods
  std::string thrown{};                       // the internal name of the exception's class
  bool is_by_throw = false;                   // a throw statement, and not the JVM, raised it
  std::vector<std::size_t> null_arguments{};  // the path needs these parameters to be null
  bool is_plain = false;  // the input has no object of the program and no static state
  std::string law{};      // the name of the law that is broken; then the stack has just its method
  std::optional<Rethrow> rethrow{};
  /// Only for calls that the concrete machine has run: the fields that got an object on the way, as "p/C.next".
  std::optional<std::vector<std::string>> filled_fields{};
  bool is_of_plain_loop = false;  // an iterator throws in a loop of hasNext, next and remove
};

/// The way in which a method has broken an invariant, as a concrete run shows it.
struct Breakage {
  enum class How : std::uint8_t { is_false, fails, never_ends };

  How how = How::is_false;
  PlaceInSource test{};  // the test that is false, the expression that fails, or the loop or call
  std::string result{};  // of the test: "is true", "ends in a null dereference"
  std::string node{};    // on which that happens, as the structures name it
  std::vector<PlaceInSource> writes{};  // of that node or of a link to it; else all of the method
  bool are_writes_of_node = false;
  std::string after_throw{};  // the method did not return: "IllegalStateException at Bag.java:9"
  std::string arguments{};    // "key = 3"
  std::vector<std::string> before{}, after{};  // the structure, with a line for each node
  HeapPicture picture{};                       // of `after`, in which the node is marked
};

/// The facts about a defect that only `--keeps` has.
struct KeptFacts {
  std::optional<Breakage> breakage{};  // the defect is the broken invariant
  std::string refusal{};  // why the throw is the method's way to refuse a call; empty: it is not
  /// The throw refuses an empty structure within the bounds. Only the proof on trees can show that it refuses no larger one.
  bool is_emptiness_open = false;
  std::string
      other_input{};  // the throw is no refusal, since it occurs on this structure too, which is not empty
  bool needs_inner_fields = false;  // the failing run reads a field of an inner object
  std::string implied{};        // the generated method, if the broken invariant is an implied one
  bool is_law_by_name = false;  // the defect breaks a law, whose meaning only names suggest
};

/// A failing run: the input that leads to it, and what that input has in common with all that do.
struct Defect {
  OutcomeKind kind = OutcomeKind::assertion_failure;
  std::string exception;  // uncaught exception: its class
  PlaceInSource where;
  std::optional<PlaceInSource> thrown_at{};  // in a library, where the line above led to
  std::string entry;                         // "C.m"
  std::string call;                          // "C.m(x, y) with x = this, y = null"
  std::vector<std::string> condition;
  std::optional<HeapLiteral> input;
  HeapPicture heap;                 // that input, drawn
  std::vector<Decision> decisions;  // on the way
  std::string replayed_on;  // "the concrete machine", …; empty: there was no input to replay
  std::string unconfirmed;  // why a replay did not show it; empty: it did
  std::vector<std::string> values;  // of what a clause is about: "(old (this $ size)) is 2"
  // Calls that lead to it: "new Stack(1)", "push(0)", and then the method; or, where that was asked, why none are known.
  std::vector<std::string> made_by{};
  std::string not_made{};
  std::vector<std::string>
      refused{};                 // what the replay tried and its sandbox refused: "to delete /a/b"
  bool is_on_jvm = false;        // a JVM reproduced it
  std::string why_no_jvm{};      // no JVM could be asked, for this reason
  std::optional<Cause> cause{};  // of Java only, as are the next three
  std::optional<Label> label{};
  std::string label_reason{};  // "a deliberate throw"
  java::Scenario scenario{};
  std::vector<std::string> library_fields{};  // as in PathFinding
  std::string fingerprint{};                  // for baselines
  // Only if `condition` is shortened: the condition with Formulas::whole, and its graph as JSON text.
  std::vector<std::string> whole_condition{};
  std::string graph{};
  bool is_known = false;    // the baseline has it
  bool is_warning = false;  // its label makes it less than an error
  /// The search of states ran this line, and did not reach the failure. MethodCheck::states says how far it went.
  bool is_outside_states = false;
  KeptFacts kept{};

  [[nodiscard]] bool is_of_law() const { return cause && !cause->law.empty(); }
  [[nodiscard]] bool is_endless_loop() const { return kind == OutcomeKind::cut; }
};

std::string json_text(const PathGraph& graph);

struct Property {
  OutcomeKind kind = OutcomeKind::assertion_failure;
  PlaceInSource where;
  Standing standing = Standing::not_reached;
  bool is_excused = false;  // it fails, but not the check
};

/// What induction on loops and calls shows where bounds leave something out.
struct Induction {
  /// All: nothing fails but what is confirmed to. Part: not at some of the open properties.
  enum class Shows : std::uint8_t { nothing, part, all };
  struct Loop {
    PlaceInSource where;
    std::uint32_t rounds = 0;  // without failure, that a step assumes
    std::vector<std::string> invariants{};
  };
  struct Recursion {
    std::string method;
    std::vector<std::string> invariants{};
    std::string measure{};                  // why calls do not nest deeply; empty: they may
    std::vector<std::string> afterwards{};  // on trees: what a call gives back
  };
  Shows shows = Shows::nothing;
  std::string why_not{};  // nothing: why
  std::vector<Loop> loops{};
  std::vector<Recursion> recursions{};
  /// The proof is about the structures that the invariant admits. It shows that the method ends, too.
  bool is_any_size = false;
  std::string structures = "trees";  // or "lists", "arrays", "inputs"
  bool is_depth_open = false;  // on trees: a recursion may grow with each node, and fill the stack
  std::string why_not_any_size{};  // why there is no such proof; empty if none was tried
  std::set<TrustedFact> trusted{};
  std::vector<std::string> passes{}, other_passes{};  // on trees, if the proof leaves some out
};

/// The prover's own result, whatever the search found. A verdict that rests on it has an Induction that shows all.
struct Proof {
  /// A failure that is not ruled out, or code that the prover does not understand.
  struct Open {
    std::string what;       // "NullPointerException", "the native method java.lang.String.intern"
    PlaceInSource where{};  // the user's line that leads there
    bool is_failure = true;
  };
  std::string why_not{};  // the prover gave up; then nothing is proved
  std::vector<Open> open{};
  std::uint32_t loops = 0;  // that have invariants

  [[nodiscard]] bool is_complete() const { return why_not.empty() && open.empty(); }
};

/// For which inputs a claim of --keeps holds.
struct Extent {
  enum class Kind : std::uint8_t { every_size, bounded, open, broken };
  Kind kind = Kind::open;
  std::string bounds{};  // that have left inputs out: "k 3, unwind 4"
};

struct Extents {
  Extent invariant{}, failures{};
};

/// What --keeps knows of a method's effect on the entries of its container, and of its result.
struct ContentsClaim {
  enum class Kind : std::uint8_t { proved, open, broken, not_covered };
  Kind kind = Kind::not_covered;
  std::string meaning{};   // that was expected: "removes its key"; empty if the method has no role
  std::string sentence{};  // the statement that is proved, or the reason that there is none
  bool is_of_interface = false;  // java.util gives the meaning; otherwise the name suggests it
};

/// Lines of the user's Java code that no explored path reached, in ascending order.
struct UnreachedLines {
  std::string file;
  std::vector<std::uint32_t> lines;
};

/// One entry method.
struct MethodCheck {
  std::string entry;
  Verdict verdict = Verdict::inconclusive;
  std::vector<std::string> reasons;      // why not safe although nothing was found
  bool vacuous = false;                  // no input satisfies what is assumed
  Options options;                       // without a mode: nobody looked at it
  std::optional<Induction> induction{};  // none: nobody asked it
  std::uint64_t complete = 0, cut = 0, excluded = 0;
  std::vector<UnreachedLines> unreached{};
  std::optional<Verdict> apart_from_excused{};  // only if a defect is excused
  std::optional<Proof> proof{};                 // none: the prover did not run
  std::optional<StateSearch> states{};          // none: the search of states did not run
  std::string uncovered{};  // with --keeps: a small valid input that a bound has cut, as a sentence
  bool has_other_passes = false;  // of an unfolded invariant, with bounds of their own
  /// Of the implied invariant that keys are not null: the method rests on it, or may break it without being asked.
  bool assumes_keys = false, stores_unasserted_keys = false;
  /// Of the rule of ownership: a failure on objects that share a part was dropped, or the method may make objects share one.
  bool assumes_separation = false, breaks_separation = false;
  std::optional<Extents> extents{};         // only with --keeps
  std::optional<ContentsClaim> contents{};  // only with --keeps, and in a container

  [[nodiscard]] Verdict gate() const { return apart_from_excused.value_or(verdict); }
  /// Only a verdict that claims safety lists its unreached lines.
  [[nodiscard]] bool lists_unreached() const {
    return !unreached.empty() && verdict != Verdict::violation && verdict != Verdict::inconclusive;
  }
};

/// Of a class, what its constructors establish and each of its methods keeps, though nobody wrote it.
struct FoundInvariants {
  std::string of;                           // "p.Outer$Inner"
  std::vector<std::string> conditions{};    // in Java, in an order in which each can be evaluated
  Verdict verdict = Verdict::inconclusive;  // safe: they are proved
  std::vector<std::string> reasons{};       // why they are not
};

/// A source file that was found on the disk.
struct SourceFile {
  std::string path;  // from the working directory
  std::string
      in_repository;  // from the root of the repository; absolute if it is outside; empty: SARIF has the name
};

struct CheckFindings {
  std::string tool_version, solver_version;
  std::string file;
  Verdict verdict = Verdict::inconclusive;
  std::vector<FoundInvariants> invariants{};  // that methods assume; empty: nobody asked for them
  Grounds grounds{};
  std::map<std::string, SourceFile> sources{};  // by PlaceInSource::file
  std::vector<MethodCheck> methods;
  std::vector<Property> properties;  // by place and kind
  std::vector<Defect> defects;       // confirmed; one for each kind and place
  std::vector<Defect> unconfirmed;
  double seconds = 0;
  std::uint64_t work = 0;   // of the explorations of all methods; no report shows it
  bool is_stopped = false;  // a limit on time, work or memory ended the exploration of a method
  /// The defects that a baseline or --fail-on excuses. They count for the verdict, but not for the exit code.
  std::size_t excused = 0;
  std::optional<Verdict> apart_from_excused{};
  std::vector<std::string> time_limits{};  // that have cut runs on a JVM, as sentences
  bool has_built_inputs = false;
  bool counts_only_bugs = false;  // by default, so the user has excused no other failure
  std::vector<std::string> found_checkers{};  // that --keeps has taken without --assume-method
  std::vector<std::string>
      built_claims{};              // what holds of the states that calls build, where no proof does
  bool suits_built_inputs = true;  // a hint may recommend that option
  /// What keeps the statements of single methods from describing their class, as sentences.
  std::vector<std::string> contents_gaps{};
  bool requires_contents = false;  // --contents

  /// Returns the verdict that chooses the exit code.
  [[nodiscard]] Verdict gate() const { return apart_from_excused.value_or(verdict); }
};

const char* word(Verdict verdict);
const char* word(Standing standing);
const char* word(Extent::Kind kind);
const char* word(ContentsClaim::Kind kind);
/// "rejected argument"
const char* word(Label label);
/// "null dereference", "uncaught exception Full", "endless loop"
std::string title(const Defect& defect);
/// Returns 16 hexadecimal digits, the same in every release.
std::string hash_of(const std::string& text);
const char* word(Induction::Shows shows);
/// "assertion-failure": the name of the rule in SARIF and JUnit.
std::string rule_id(OutcomeKind kind);
/// The defect by which a property fails; null: it does not.
const Defect* defect_of(const CheckFindings& findings, const Property& property);
/// "src/shop/Cart.java:4" or "list.javalite:9:11"
std::string shown(const CheckFindings& findings, const PlaceInSource& where);
/// The same with the path of its source, if that is among these.
std::string shown(const std::map<std::string, SourceFile>& sources, const PlaceInSource& where);

struct CheckStyle {
  bool color = false;
  bool trace = false;     // the decisions on the way to each defect
  bool verbose = false;   // every property
  bool is_whole = false;  // no defect is folded or cut to one line
};
/// Writes one defect as the text report has it.
void write_text(const CheckFindings& findings, const Defect& defect, std::ostream& out);
void write_text(const CheckFindings& findings, const CheckStyle& style, std::ostream& out);
/// One object, schema: docs/check.schema.json.
void write_json(const CheckFindings& findings, std::ostream& out);
/// SARIF 2.1.0: a result for each defect, with a code flow.
void write_sarif(const CheckFindings& findings, std::ostream& out);
/// A test case for each property, and one for each inconclusive method.
void write_junit_xml(const CheckFindings& findings, std::ostream& out);

}  // namespace heapsum::report
