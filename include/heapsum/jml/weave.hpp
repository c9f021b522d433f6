// SPDX-License-Identifier: Apache-2.0
// Weaving turns the JML comments of Java sources into code of the same sources (docs/reference/jml.md).
//
//   auto woven = weave({source}, {});   // empty: the source has no contracts
//
// The woven source has, for each method m with an obligation, a method m$contract of the same type that assumes what m may
// assume, calls m, and asserts what m promises. Each clause is a line of its own, whose number is beyond the end of the
// user's files: `clauses` says what the line stands for.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/base/source.hpp>
#include <heapsum/jml/options.hpp>

namespace heapsum::jml {

/// What is behind the name of a method whose contract it is.
inline constexpr std::string_view kContract = "$contract";
/// Behind the name of a method without a body: what a stub calls with the arguments and its answer, so that it obeys the contract.
inline constexpr std::string_view kMock = "$mock";
/// Behind the name of a method of a class without source: its code, where the method itself asserts what it requires first.
inline constexpr std::string_view kCode = "$code";
/// Behind the name of a class without source: its companion.
inline constexpr std::string_view kCompanion = "$Spec$";
/// The contract of a constructor.
inline constexpr std::string_view kNewContract = "new$contract";

/// Begins the names of the methods that invariants become; those of non-null fields go on with "field".
inline constexpr std::string_view kInvariant = "invariant$";
inline constexpr std::string_view kNonNullField = "invariant$field";

struct Clause {
  Place place;
  std::string text;    // as the user wrote it: "ensures \\result >= 0"
  Span where{};        // in the user's file
  std::string file{};  // the name of that source
};

/// The consequence of leaving a part of a contract out.
enum class Lost : std::uint8_t {
  promise,     // the method is held to less
  check,       // so is each method that runs it
  assumption,  // in addition, inputs that the contract forbids are explored
};

/// A part of a contract that is not checked.
struct NotChecked {
  std::string type, method;  // "Outer$Inner", "m"; an empty method: all methods
  std::string what;          // "List.java:12:7: not checked: \\real"
  Lost lost = Lost::promise;
  std::string location{};                       // "List.java:12:7"
  std::uint32_t first_line = 0, last_line = 0;  // of the method
};

/// A row of the table of obligations: a method or constructor that runs on objects of a type.
struct Declared {
  std::string type, name;  // a constructor has the simple name of its type
  std::size_t parameters;
  bool is_pure;                   // by its own modifier or by that of a method that it overrides
  bool promises = false;          // a written clause says something about how it ends
  bool is_inherited = false;      // its code is in a supertype, which has fewer obligations
  bool assumes_non_null = false;  // of a parameter, by default
  std::vector<std::string> admits{};  // unchecked exceptions that only a broad `throws` admits
};

// What is known of a method for those that call it. Clauses are methods of its class, given its arguments and what
// they are about.
struct CalleeClause {
  std::string method;
  std::uint32_t line;
  bool at_entry = false;    // called at entry, it gives an object whose `test` is the clause
  std::string exception{};  // of signals, as written
  bool is_private = false;  // an invariant that callers in other files neither owe nor get
};
/// "field$4$next": a part that it may change. Methods give its object and its index; empty: there is none.
struct CalleePart {
  std::string name, type, target, index;  // type: of the object
  std::uint32_t line;
};
struct CalleeCase {
  std::vector<CalleeClause> requires_that, ensures, signals;
  std::vector<CalleePart> modifies;
  bool returns_only = false;
  std::optional<std::uint32_t> throws_only{};
};
struct Callee {
  struct OfParameter {
    std::size_t parameter;
    std::string type;
    CalleeClause invariant;
  };

  std::string type, method;  // "Outer$Inner", "m"
  std::size_t parameters;
  std::uint32_t line;  // of the method
  bool has_frame;      // each case says what it may change
  std::vector<CalleeCase> cases{};
  std::vector<CalleeClause> invariants{};  // of the receiver
  std::vector<OfParameter> of_parameters{};
  std::vector<std::size_t> non_null{};  // parameters
  std::optional<std::uint32_t> non_null_result{};
  std::vector<std::string> thrown{};  // the exceptions that it may end with, as written
};

/// "region r, e" of a field or a parameter: the part of the input that its objects are in, and that of their elements.
struct Region {
  std::string type, method;  // "Outer$Inner", "m"; empty: of a field
  std::string name;
  std::string objects, elements;            // the second may be empty
  std::optional<std::size_t> parameters{};  // of the method
};

struct Woven {
  std::string text;
  std::vector<std::uint32_t> lines;  // by line of the text: its number in class files
  std::uint32_t first = 0;           // the number of the first clause
  std::vector<Clause> clauses;
  std::vector<NotChecked> not_checked;
  std::vector<Declared> methods;
  std::vector<Callee> callees;
  std::vector<Region> regions;
  std::vector<std::string> with_invariants;  // the types that have written ones: "Outer$Inner"
  std::string package;                       // "p/q", or empty
  /// Where parts of the text stand in the user's file; ascending.
  struct Origin {
    std::size_t at, length;
    std::uint32_t from;
  };
  std::vector<Origin> origins;

  [[nodiscard]] const Clause* clause(std::uint32_t line) const {
    return line < first || line - first >= clauses.size() ? nullptr : &clauses[line - first];
  }
};

struct Options {
  Null null = Null::by_annotation;
  Exits exits = Exits::in_turn;
  Math math = Math::bigint;
};

/// Weaves sources that may extend and use each other, and returns one result for each. It returns none if no source has a
/// contract. Fails with messages for people: each has its location.
Result<std::vector<Woven>, std::string> weave(const std::vector<Source>& sources,
                                              const Options& options);

/// Weaves only a question, which is the last file of the source, and leaves the contracts out. Fails as `weave` does.
Result<Woven, std::string> weave_question(const Source& source, const Asked& asked,
                                          const Options& options);

/// The types that a source may take from other sources, as paths below a source root: "p/q/C".
struct Uses {
  std::string package;  // "p/q", or empty
  std::vector<std::string> supertypes, others;
};
Uses uses_of(std::string_view text);

/// Warnings about comments that look like JML and are not read as JML, ready to print.
std::string warnings(const Source& source);

/// What a specification file needs to know of the classes that it is about.
struct Specified {
  std::uint32_t first;    // a line number behind all of theirs
  std::size_t constants;  // the most that one of them has
  bool guards_calls;      // methods assert what they require, whoever calls them
};
/// The same of a .jml file, which declares members of a compiled class. The text is no copy: it has a companion for each type, which
/// extends it (class_files.hpp). All its lines are `clauses`.
Result<Woven, std::string> weave_specification(const Source& source, const Options& options,
                                               const Specified& of);

/// It has comments of JML.
bool has_contracts(std::string_view text);

/// The source with these invariants before the last bracket of their types, in the same line. A class without a constructor has
/// the one there that javac makes for it, so that there is one to look at.
std::string with_supposed(std::string_view text, const std::vector<Supposed>& supposed);

/// The source of heapsum.Jml, which woven sources call, and of what that uses; a package of its own.
std::string runtime_source();
inline constexpr std::string_view kRuntimeFile = "heapsum/Jml.java";

/// What javac said about the woven source in `file`, for its clauses and in the user's words. Empty: it said nothing about
/// a clause.
std::string complaints(std::string_view said, std::string_view file, const Woven& woven,
                       const Source& source);

}  // namespace heapsum::jml
