// SPDX-License-Identifier: Apache-2.0
// Two versions of a program, and what there is to compare in them.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <heapsum/apps/equiv/equiv.hpp>
#include <heapsum/classfile/assembler.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/projects/lengths.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::equiv {

enum class Side : std::uint8_t { before, after };

/// The internal name of a class, and the name of a field that it declares.
using FieldName = std::pair<std::string, std::string>;

/// A basic block of Java code that only one version has, or that such code branches to.
struct ChangedBlock {
  std::string method{};
  std::uint32_t pc = 0, line = 0;  // in the merged method
  bool fails_assertion = false;
  // NOLINTNEXTLINE(readability-implicit-bool-conversion): it is in the generated comparison
  auto operator<=>(const ChangedBlock&) const = default;
};

struct Lowering;

/// The facts about the Java code of a pair that its program does not show.
struct JavaPair {
  lower::JavaNames after{};                  // the names by which a JVM starts the new version
  std::string driver{};                      // a folder with a generated entry; may be empty
  std::set<FieldName> uncompared{};          // only one version has them, or javac generated them
  std::set<FieldName> statics{};             // the other static fields of the program
  std::set<std::string> reshaped{};          // classes whose instance fields differ
  std::vector<syntax::MethodId> unknown{};   // the methods of --unknown
  std::shared_ptr<Lowering> owner{};         // of the class files that the names point into
  bool has_input_of_reshaped_class = false;  // the versions cannot start from one heap
  bool reaches_change = true;                // false: both programs are the same

  programs::Lengths lengths{};
  std::map<syntax::ExprId, ChangedBlock> probes{};
  std::set<FieldName> variables{};  // the program's static fields whose value or object may change
  std::set<syntax::MethodId>
      observed{};  // a caller sees their calls on an input object; a static one marks a use of the default locale
  std::set<syntax::MethodId> inexact{};  // the unknown methods that are functions of Math
  std::optional<FieldName> driven{};     // holds the object of a call sequence
  std::set<FieldName> hidden{};          // the private references of that object

  std::optional<java::Sequence> sequence{};

  struct Lambda {
    std::pair<std::string, std::size_t>
        site;  // a class and its constant; equal sites run the same method
    bool may_differ;
  };
  std::map<std::string, Lambda> lambdas{};  // by the names of their classes
  std::set<std::uint32_t> fixed_lengths{};  // of arrays that fields always hold
  std::set<FieldName>
      reconstructed{};              // private instance fields of classes with an edited constructor
  std::set<std::string> unbuilt{};  // reasons: states of the receiver that only calls build
  bool covers_all_calls = false;    // no caller can bring code or static state that no input has
};

/// One entry in both versions. The two programs hold the code of both, and differ only in the literals that choose a
/// version. So they have the same classes, slots and expressions, and a state of one is a state of the other.
struct Pair {
  programs::Target before;
  syntax::Program after;
  std::string call{};  // how a generated entry is shown: "new Stack(); push(x1)"
  std::optional<JavaPair> java{};

  [[nodiscard]] const syntax::Program& program(Side side) const {
    return side == Side::before ? before.program : after;
  }
};

inline const lower::Deferred& deferred_in(const Pair& pair) { return deferred_in(pair.before); }

/// The part that the fields of JavaPair::reconstructed have in a difference, by their classes.
struct PrivateState {
  std::string shows_in{};  // empty: it shows elsewhere
  std::set<std::string> of_input{};
};

inline constexpr const char* kNotLowered = "--max-work ran out before its code was lowered";

struct PairWish {
  task::Deadline deadline{};
  lower::Extent extent{};
  const Pair* smaller = nullptr;  // of the same maker; its analysis of the classes is used again
  /// Gets the cost of each analysis and lowering, estimated from its size.
  std::function<void(task::Work)> on_work = [](task::Work) {};
  std::optional<task::Work> most_work{};  // there is no pair if its analysis may cost more
};

/// Makes a pair. Unless it is one of usage, the error is a reason for the findings. Any thread may call it.
using PairMaker = std::function<Result<Pair, Error>(const PairWish&)>;

/// One row of the findings: a method, with a case for each class of receiver, or the call sequences of a class.
struct Subject {
  std::string name;
  report::PlaceInSource where{};
  std::vector<PairMaker> cases{};
  std::vector<std::string> reasons{};    // for what the cases do not cover
  std::vector<std::string> receivers{};  // the classes whose call sequences can stand in for it
  std::string bound{};                   // a reason that --accept calls accepts

  enum class Role : std::uint8_t {
    caller,
    lockstep,  // it was edited, and performs the same operations
    edited,
    lemma  // it was edited, and matters only through its callers; it has no row
  };
  Role role = Role::edited;
  std::size_t distance = 0;                       // in calls, to the nearest changed method
  std::optional<classfile::MemberName> method{};  // of Java
  bool is_shown =
      false;  // calls show a difference, so it needs only a brief exploration; only rank 0 knows
  std::string
      of{};  // the class of a subject that is only a reason, which the search of a pair may remove
  bool is_by_states =
      false;  // that search stands in for it, so it has a row only if calls show a difference
};

/// Some call sequences of a class.
struct CallsWish {
  enum class Part : std::uint8_t { all, with_method, ending_in_method };
  std::string of{};
  Part part = Part::all;
  classfile::MemberName method{};
  std::set<std::string> opaque{};  // classes whose private fields are not compared
  auto operator<=>(const CallsWish&) const = default;
};

/// By method, as java/distances.hpp defines them.
using Distances = std::map<classfile::MemberName, std::size_t>;

/// The classes of --inputs built.
struct BuiltClasses {
  struct Compared {
    std::string name;
    report::PlaceInSource where{};
  };
  std::vector<Compared> compared{};
  std::set<report::UncheckedMethod> left_out{};
  programs::JavaPlace both{};  // the old version, and the twins of its classes (closure/twins.hpp)
  std::map<std::string, classfile::MemberName>
      edits{};  // those of Versions::changed that have to run in a search
  std::function<bool(const std::string& of, const classfile::Method&)> is_unchanged{};
  std::vector<std::string> notes{};  // on the edits that no search compares
  bool are_chosen = false;           // by `equiv` itself (states/chosen.hpp), and not by the option

  [[nodiscard]] bool has(const std::string& name) const {
    return std::ranges::count(compared, name, &Compared::name) > 0;
  }
};

class Versions {
 public:
  Versions() = default;
  Versions(const Versions&) = delete;
  Versions& operator=(const Versions&) = delete;
  virtual ~Versions() = default;

  /// Returns the sequences of a constructor and up to `calls` methods of a class.
  virtual Subject call_sequences(const CallsWish& wish, std::size_t calls) = 0;
  /// Returns the subjects that are equivalent if no caller can tell the versions of the `proved` ones apart.
  virtual std::set<std::size_t> implied_by(const std::set<std::size_t>& /*proved*/) { return {}; }
  /// Returns a sentence for each obligation that neither a subject nor one of the named trusted facts covers.
  virtual std::vector<std::string> omissions(const std::set<std::string>& /*trusted*/) {
    return {};
  }
  /// Returns what calls with these goals (calls/branches.hpp) have run of the edits, as a sentence.
  virtual std::string coverage_of_edits(const std::set<std::string>& /*goals*/) { return {}; }
  /// Returns the edited classes within the scope of --inputs built, each with the names of the rows that its pair stands in for.
  virtual std::map<std::string, std::set<std::string>> edited_containers() { return {}; }
  /// Sets `built` for some of those classes. Returns whether it could.
  virtual bool choose_built(const std::vector<std::string>& /*classes*/) { return false; }
  /// Returns the names of the subjects that may run a method of `changed`.
  [[nodiscard]] virtual std::set<std::string> callers_of(const std::string& /*method*/) const {
    return {};
  }
  /// Some class of either version has the field, "C.f" or "f".
  [[nodiscard]] virtual bool has_field(const std::string& name) const = 0;

  std::vector<Subject> subjects{};
  std::map<std::string, report::PlaceInSource> changed{};  // methods that some subject has to reach
  std::set<std::string> decided{};  // methods whose own edits were proved harmless
  std::vector<std::string> added{}, removed{}, notes{};
  Distances distances{};
  std::set<std::string> unread_fields{};  // only one version has them, and no code of it reads them
  std::optional<programs::JavaPlace> java_before{}, java_after{};
  std::vector<std::string> classes{};       // of Java, by their internal names
  std::vector<programs::LeftOut> unread{};  // no subjects: only rank 0 sees the times of files
  std::optional<BuiltClasses> built{};
  bool suits_built_inputs =
      false;  // a changed class has state, and is within the scope of that option
  std::shared_ptr<const void>
      sources{};  // keeps the temporary files that the old version came from
};

using OpenedVersions = Result<std::shared_ptr<Versions>, Error>;
/// An ignored field that only one version has does not keep the versions from sharing an input.
OpenedVersions javalite_versions(const Sources& sources, const std::vector<std::string>& ignored);
OpenedVersions java_versions(const Sources& sources, const Settings& settings);

/// A Javalite or internal Java name of a class is the given one, or ends with it: "Node" names "p/List$Node".
bool names_class(const std::string& given, std::string name);
/// "C.f" or "f" names the field.
bool names_field(const std::string& given, const FieldName& field);
bool is_among(const std::vector<std::string>& given, const FieldName& field);

/// Returns the expression and all its parts, outer ones first.
std::vector<syntax::ExprId> expressions_in(const syntax::Program& program, syntax::ExprId whole);

/// Returns the pair of a program in which the expressions are true in the new version and false in the old one.
Pair split(programs::Target both, const std::vector<syntax::ExprId>& switches);

}  // namespace heapsum::equiv
