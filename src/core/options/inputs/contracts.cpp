// SPDX-License-Identifier: Apache-2.0
#include <heapsum/options/inputs/contracts.hpp>

namespace heapsum::options {

void add_contracts(CLI::App& command, programs::Wanted& into) {
  using programs::Contracts;
  static const std::map<std::string, Contracts> kContracts{{"applied", Contracts::applied},
                                                           {"ignored", Contracts::ignored}};
  add_choice(command, "--contracts", into.contracts, kContracts,
             "Choose whether contracts are used (default applied)\napplied: assume the entry's "
             "precondition; assert its postcondition and the preconditions of calls\nignored: run "
             "the code alone");
  command
      .add_option("--by-contract", into.by_contract.methods,
                  "Replace each call of method m of class C by its contract; may be repeated")
      ->type_name("C.m")
      ->allow_extra_args(false);
  command.add_flag(
      "--modular", into.by_contract.every,
      "Do as --by-contract does for every method whose contract says what it modifies");
}

void check_contracts(const programs::Wanted& what, const task::Settings& how) {
  const bool replaces = what.by_contract.every || !what.by_contract.methods.empty();
  if (!replaces) return;
  const char* flag = what.by_contract.every ? "--modular" : "--by-contract";
  const auto refuse = [&](const char* why) {
    throw CLI::ValidationError(fmt::format("{}: {}", flag, why));
  };
  if (!programs::reads_contracts(what))
    refuse("this command reads contracts of Javalite only; use check for Java");
  if (what.contracts == programs::Contracts::ignored)
    refuse("--contracts ignored leaves no contract to use");
  if (how.mode.policy == semantics::PolicyName::concrete)
    refuse("a concrete run needs the bodies of methods");
  if (how.merge != explore::Merge::none)
    refuse("--merge cannot merge states with calls by contract");
  if (how.invariant != task::Invariant::run && how.invariant != task::Invariant::automatic)
    refuse("calls by contract need --invariant run");
}

}  // namespace heapsum::options
