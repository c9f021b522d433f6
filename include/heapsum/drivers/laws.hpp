// SPDX-License-Identifier: Apache-2.0
// Laws: what the methods of most classes owe each other, so that a wrong result shows without a specification (docs/reference/java-commands.md).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/cage/run.hpp>
#include <heapsum/drivers/drivers.hpp>
#include <heapsum/projects/selection.hpp>

namespace heapsum::drivers {

inline constexpr std::string_view kBrokenLaw = "heapsumlaws.BrokenLaw";
/// The descriptor of the variable by which a driver calls a container.
inline constexpr std::string_view kContainerLaw = "Lheapsumlaws/ContainerLaw;";

/// One law of one class.
struct LawCase {
  Law law = Law::hash;
  std::string owner{}, method{};  // "p/C" and "m(I)V"
  std::string constant{};         // as in DriverWish; the method is then the class initializer
  std::string declared_in{};
  std::uint32_t line = 0;               // the first of the method
  std::vector<std::string> excluded{};  // as in DriverWish

  /// Returns the name of the method or the constant.
  [[nodiscard]] std::string member() const;
  /// Returns the law as it applies here. `subject` is a method of a collection, or a clause of an order.
  [[nodiscard]] std::string sentence(const std::string& subject = {}) const;
  /// Returns the first line of a finding.
  [[nodiscard]] std::string headline(const std::string& subject = {}) const;
};

/// The law calls methods by reflection, which only a JVM does.
constexpr bool needs_jvm(Law law) { return law == Law::container || law == Law::checker; }

std::string name_of(Law law);
std::vector<LawCase> law_cases(Api& api, const std::string& of_class,
                               const programs::Selection& selection);
/// Returns the methods, such as isValid, that may be the checker of a class without a sure one. They are not laws.
std::vector<LawCase> possible_checkers(Api& api, const std::string& of_class,
                                       const programs::Selection& selection);

/// Writes the class files of the laws into an empty folder. Returns what is wrong, or an empty string.
std::string compile_laws(const std::string& home, const std::string& folder,
                         const cage::Patience& patience);
/// Returns the classes that these statements need, as members of a test class.
std::string nested_laws(const std::string& statements);

/// A static method that fails exactly on the objects that break a law, or the reason why there is none.
struct LawProof {
  LawCase of{};
  std::string detail{};  // the aliased operands, as in "this = into", or the clause of an order
  std::string parameters{}, body{};  // Java for the package of the class
  std::string obstacle{};
  bool has_parts = false;  // the objects are taken to have all their parts, and to share none
  bool has_cache = false;  // hashCode writes a field, which a symbolic object may have wrong
};
/// Returns none for the laws of copies, collections, containers and checkers.
std::vector<LawProof> proofs_of(Api& api, const LawCase& law);

}  // namespace heapsum::drivers
