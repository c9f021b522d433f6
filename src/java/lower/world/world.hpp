// SPDX-License-Identifier: Apache-2.0
// What the entry method reaches, as the parts that know one thing each. A part asks those above it in this list, never
// those below. Bodies are lowered one by one, each may reach more; the end is when nothing waits.
#pragma once

#include <chrono>
#include <optional>

#include <heapsum/base/budget.hpp>
#include <heapsum/lower/callee.hpp>

#include "calls.hpp"
#include "entry.hpp"
#include "generics/instantiations.hpp"
#include "generics/key_types.hpp"
#include "java/remarks.hpp"
#include "made/model_text.hpp"
#include "made/stubs.hpp"
#include "program/array_classes.hpp"
#include "program/fitting.hpp"
#include "program/kept.hpp"
#include "unknown/answers.hpp"
#include "unknown/input_classes.hpp"
#include "unknown/lambda_inputs.hpp"
#include "unknown/mentioned.hpp"

namespace heapsum::lower {

// A boolean of models/texts/identity.txt, which the pooled classes have.
inline constexpr std::string_view kIsShared = "is-shared";
inline constexpr std::uint32_t kSureStack = 10'000;  // calls that a JVM's stack surely has room for

struct World {
  /// `is_first`: no call came before the entry's.
  World(classfile::ClassPath& path, assumptions::Facts& facts_of_code, bool makes_stubs,
        bool has_input, bool is_first, bool is_stored = false);
  World(const World&) = delete;
  World& operator=(const World&) = delete;

  /// The next method without a body, until there is none.
  std::optional<Job> next();
  /// Once there is none: the classes of the program.
  void finish();
  /// Before that; without those of the entry.
  JavaNames java_names();
  std::optional<Printing> printing();

  syntax::Program program{};
  Hierarchy hierarchy;
  assumptions::Facts& assumed;
  Generics generics{hierarchy};
  Places places{hierarchy};
  Remarks remarks{};
  Classes classes{hierarchy};
  Fields fields;
  Methods methods;
  bool is_about_runtime = false;
  const Part part;
  ArrayClasses arrays{part};
  FirstValues first_values{part};
  Ages ages{part};
  Kept kept{part, arrays, first_values, ages};
  Constants constants{part};
  Fitting fitting{part};
  EarlierCalls earlier_calls{part, arrays, kept};
  Initialisers initialisers{part, earlier_calls};
  SharedObjects shared{part, constants, initialisers, fitting};
  ObjectMethods object_methods{part, constants};
  ClassFacts facts{part, constants, initialisers, object_methods};
  ModelText models{part, constants, initialisers, object_methods, facts};
  KeyTypes keys{part, kept, models};
  Instantiations instantiations{part, generics, fitting};
  Stubs stubs;
  Answers answers{part, shared, stubs};
  Implementations implementations{part, stubs};
  LambdaInputs lambda_inputs{part, kept, stubs};
  Mentioned mentioned{part, implementations};
  LawfulElements elements{part, stubs, implementations};
  InputClasses inputs{part, {kept, fitting, stubs, implementations, lambda_inputs, mentioned}};
  Calls calls{part, object_methods, models, answers};
  Entry entry{part,
              {initialisers, shared, stubs, kept, mentioned, generics, instantiations,
               implementations, elements}};
  Budget budget{};
  std::vector<CalleeContract> by_contract{};
  bool serves_contracts = false;   // as in Start
  bool compares_versions = false;  // as in Wish

  [[nodiscard]] const std::set<const classfile::Method*>& reached() const { return reached_; }
  [[nodiscard]] bool serves_inputs() const { return part.is_symbolic() || fields.passes_over(); }
  /// What is lowered will not be used: there is no more time, or the input has too many classes.
  [[nodiscard]] bool is_late() const { return budget.is_expired() || inputs.has_ended_lowering(); }

 private:
  void reach_candidates();
  void note(const MethodPlace& place);

  bool makes_stubs_;  // the program gets a verdict
  std::set<const classfile::Method*> reached_{};
  std::uint32_t stack_ = kSureStack;
};

}  // namespace heapsum::lower
