// SPDX-License-Identifier: Apache-2.0
// Drivers: generated programs that build a method's receiver and arguments as a caller has to, and then call the method. Their
// parameters select the constructors, factories and calls, and supply the numbers and strings. So what fails in a driver fails
// for a caller (docs/decisions/0013-calls-that-lead-to-a-defect.md).
//
// A driver starts with fresh static fields. It returns true after the call, and false if building the input fails.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/callers/judge.hpp>
#include <heapsum/drivers/names.hpp>
#include <heapsum/java/scenario.hpp>
#include <heapsum/jvm/draws.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/projects/java_subject.hpp>

namespace heapsum::drivers {

/// The name of each driver's class and source file begins with this.
inline constexpr std::string_view kDriver = "HeapsumDriver";

/// The source of a driver's values.
enum class Values : std::uint8_t {
  symbolic,      // they are the parameters of `main`
  drawn,         // a jvm::Fuzzer supplies them
  after_prefix,  // those of the last calls are parameters, and the others are given
  given,
  recorded  // given, and `main` returns the results of a test as an array. The array itself stands for no result
};

/// laws.hpp describes them.
enum class Law : std::uint8_t {
  hash,
  symmetry,
  order,
  alias,
  copy,
  collection,
  container,
  checker
};

struct DriverWish {
  std::string owner, method;  // "p/C" and "m(I)V"
  std::size_t calls = 0;      // that change the input between its construction and the method
  bool is_repeated = false;   // the one call is made up to 40 times
  /// 0: the few most direct constructors and calls. Any other seed samples a script that is too wide to be all symbolic.
  std::uint32_t seed = 0;
  Values values = Values::symbolic;
  jvm::Draws given{};
  /// The driver of a test also passes unfit arguments, and ends with observers. Unless its values are symbolic, it
  /// reports to a jvm::Fuzzer. The observers run only if they are given.
  bool is_test = false;
  bool has_null = false;            // also for parameters without an annotation
  bool has_long_arrays = false;     // their elements repeat, so the parameters stay the same
  bool has_type_arguments = false;  // in the text, which javac may refuse; the code is the same
  std::optional<Law> law{};         // the driver tests it, and throws a kBrokenLaw if it is broken
  std::string constant{};           // the static field with the comparator that the law is about
  std::vector<std::string> excluded{};  // the names of methods that the container law must not call
  bool is_careful =
      false;  // every call on an iterator keeps its protocol, and not only the last moves
  /// The driver gives up unless these hold of the receiver or its outer object before the call, and fails unless they do afterwards.
  std::vector<java::KeptInvariant> kept{};
};

/// The part that a statement has in a test.
enum class Role : std::uint8_t { setup, tested, observer };

struct JavaStatement {
  std::string text{};  // without its semicolon
  Role role = Role::setup;
  std::string expression{}, descriptor{};  // of the value that it computes
  std::string variable{};                  // that it declares
};

enum class Notation : std::uint8_t {
  statements,  // "Stack stack = new Stack(1);", "stack.pop();"
  calls,       // "new Stack(1)", "pop()"
  plain        // statements, with "assert stack.repOK();" for the call of CheckerLaw
};

/// Returns "Integer" for 'I'.
std::string box_name(char letter);

/// A driver calls the methods that check JML contracts, which no source has. Returns a statement with the calls that these stand for.
std::string without_contracts(const std::string& statement);

struct Script;

/// The measures by which inputs differ from those that people write.
struct InputTraits {
  std::uint64_t largest = 0;                    // magnitude of a number, also of one in a string
  bool has_negative = false, has_huge = false;  // outside strings
  bool has_alias = false;                       // an object is passed again
  bool has_lambda_result = false;  // a lambda returns a value, which is always the same
  bool has_index_lambda = false;   // a lambda returns an int
  std::size_t arrays = 0;          // the rows of a matrix count too
  bool has_slice = false;  // a call before the last gets an array and an int, or a string and two
  /// The parameters that are numeric arguments of the constructors and factories before the last call.
  std::vector<std::size_t> settings{};
  bool has_nonpositive_setting = false;  // one of them is not positive
};

struct Driver {
  std::shared_ptr<const Script> script;
  jvm::DriverClasses classes;
  jvm::Draws given;

  /// Returns the given values together with the arguments of a scenario of `main`.
  [[nodiscard]] jvm::Draws draws_in(const java::Scenario& scenario) const;
  /// Returns the Java that the driver executes with these values. It is written for the package of the method's class.
  [[nodiscard]] std::vector<std::string> java(const jvm::Draws& draws, Notation notation) const;
  [[nodiscard]] std::vector<JavaStatement> statements(const jvm::Draws& draws) const;
  /// Returns those statements as data, with the tests that guard them.
  [[nodiscard]] callers::Calls calls(const jvm::Draws& draws) const;
  /// Returns a driver that makes the calls before the move with this index, and then the test. It returns what the test does.
  [[nodiscard]] std::optional<Driver> asking(const jvm::Draws& draws, std::size_t move,
                                             const callers::Call& test) const;
  /// Returns a driver that calls a writer of the structure in place of the call with this index, which is on an iterator of it.
  [[nodiscard]] std::optional<Driver> writing(const jvm::Draws& draws, std::size_t call,
                                              const classfile::MethodPlace& writer) const;
  /// Some of the values belong to the prefix, and the last calls have values of their own.
  [[nodiscard]] bool has_prefix(const jvm::Draws& draws) const;
  [[nodiscard]] InputTraits traits(const jvm::Draws& draws) const;
};

/// Several threads may use it at once, while no other uses the Api.
class Drivers {
 public:
  /// Failures at the lines of the clauses are those of contracts. Class files go into the folder.
  Drivers(Api& api, const programs::JavaPlace& place, std::vector<programs::ClausePlace> clauses,
          std::string folder);
  Drivers(const Drivers&) = delete;
  Drivers& operator=(const Drivers&) = delete;
  ~Drivers();

  /// Fails, in a sentence, if no calls fulfil the wish.
  [[nodiscard]] Result<Driver, std::string> make(const DriverWish& wish) const;
  /// Asks callers::breach. The caller's runs may use these drivers.
  [[nodiscard]] std::optional<callers::Breach> breach(const callers::Calls& calls,
                                                      const callers::Caller& caller) const;
  /// Asks callers::refusing_writers.
  [[nodiscard]] std::vector<classfile::MethodPlace> refusing_writers(
      const callers::Calls& calls, const std::string& iterator, const std::string& thrown) const;
  /// Writes the class files, unless they are there.
  void install(const Driver& driver) const;
  /// Installs a driver whose values are not drawn, for as long as the target lives. The target's program grows while it runs
  /// (lower/store.hpp), so it serves one thread and cannot be copied.
  [[nodiscard]] std::shared_ptr<const programs::Target> target(const Driver& driver) const;
  /// Returns the class path with the installed drivers.
  [[nodiscard]] std::string class_path() const;

 private:
  struct Content;
  std::unique_ptr<Content> content_;
};

}  // namespace heapsum::drivers
