// SPDX-License-Identifier: Apache-2.0
// A contract as calls of the methods that its clauses became.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "members.hpp"

namespace heapsum::jml {

/// A clause that is a method of the class: "requires$3$0".
struct ClauseMethod {
  std::string name;
  std::uint32_t line;
  bool at_entry = false;    // its call at entry gives an object whose `test` is the clause
  std::string exception{};  // of signals
  bool asks_fresh = false;  // it looks at what there was at entry
  bool is_private = false;  // of an invariant
  bool is_static = false;
};

/// A location that may differ: methods of the class give its object and its index at entry, and make the part of them.
struct FramePart {
  std::string name;           // "field$4$next": given the parts before it and the object
  std::string type;           // of the object
  std::string target, index;  // empty: there is none, as of a static field
  std::uint32_t line;
};

/// What a case may change.
struct ContractFrame {
  std::uint32_t line;
  std::vector<FramePart> parts;
  std::vector<ClauseMethod> conditions{};  // what stays of arrays with a range
};

struct ContractCase {
  std::vector<ClauseMethod> requires_that, ensures, signals;
  std::vector<std::string> only;           // the exceptions of signals_only
  std::optional<std::uint32_t> only_line;  // there is a signals_only
  std::optional<std::uint32_t> returns_only, throws_only;
  std::optional<ContractFrame> frame{};  // nothing: it may change anything
};

/// Of one method: what it inherits first.
struct Contract {
  std::vector<ContractCase> cases;
  std::vector<std::string> throws;
};

/// The type of what is called with a result: "heapsum.Jml.AfterInt".
std::string after_type(const std::string& result);
/// The value of a variable that is not assigned yet.
std::string initial_value(std::string_view type);
/// A statement that checks the condition. It is a property whether it fails or not.
Text assertion(const Text& condition);
/// The statement, with a failed assertion in place of any exception, so that no handler of the program sees it.
Text unhandled(const Text& statement);

struct Driver {
  const TypeOutline& of;
  const MethodOutline& method;
  const Contract& contract;
  std::vector<ClauseMethod> invariants;  // of the receiver, and static ones
  struct OfParameter {
    std::string parameter, type;
    std::vector<ClauseMethod> invariants;
  };
  std::vector<OfParameter> of_parameters;
  std::vector<std::string> non_null;             // parameters
  std::optional<std::uint32_t> non_null_result;  // its line
  std::uint32_t line;                            // of the method
  std::optional<std::uint32_t>
      others;  // of exceptions that a case does not name, where there are cases
  std::optional<std::uint32_t> pure{};  // it changes nothing
  Exits exits = Exits::in_turn;
  bool in_companion = false;
  std::vector<ClauseMethod> constraints{};  // of the receiver; they take no arguments
  std::vector<ClauseMethod> of_result{};    // the invariants of an object that it allocates
};

/// The exceptions that the contract knows, each once.
std::vector<std::string> exceptions_of(const Contract& contract);

/// The method that assumes, calls and asserts.
Made driver(const Driver& what);
/// The method that a stub calls: it begins with `asserted`, and assumes what is promised.
Made mock(const Driver& what, const Made& asserted);

/// "requires$0(a) && requires$1(a)"
std::string applies(const ContractCase& c, const std::string& given);

}  // namespace heapsum::jml
