// SPDX-License-Identifier: Apache-2.0
// `equiv` finds two versions different exactly if running both on some heap within the bounds shows a difference. The
// oracle here tries every complete heap on the concrete machine, and compares canonical texts.
#include <random>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <heapsum/apps/equiv/equiv.hpp>
#include <heapsum/syntax/parse.hpp>
#include <heapsum/syntax/print.hpp>

#include "judge/final_heap.hpp"
#include "theorem.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::equivalence_test {
namespace {

using report::EquivVerdict;
using semantics::InputHeap;
using semantics::InputValue;
using syntax::Program;

constexpr std::uint32_t kScope = 2, kUnwind = 2;
constexpr std::uint32_t kFarUnwind = kUnwind + 64;  // where only one version is cut
constexpr std::size_t kMostHeaps = 3000;

/// Every heap with at most kScope objects of each class that the entry can reach, once up to isomorphism.
class Heaps {
 public:
  explicit Heaps(const Program& program)
      : program_(program), heap_(semantics::default_input_heap(program)) {
    choose_argument(0);
  }
  std::vector<InputHeap> all;

 private:
  void choose_argument(std::size_t i) {
    if (i == heap_.arguments.size()) return choose_field(0, 0);
    each_value(program_[program_.entry].parameters[i].type.resolved, [&](InputValue v) {
      heap_.arguments[i] = v;
      choose_argument(i + 1);
    });
  }

  void choose_field(std::size_t object, std::size_t slot) {
    if (all.size() > kMostHeaps) return;
    if (object == heap_.objects.size()) return all.push_back(heap_);
    const auto& fields = program_[heap_.objects[object].of].fields;
    if (slot == fields.size()) return choose_field(object + 1, 0);
    each_value(fields[slot].type.resolved, [&](InputValue v) {
      heap_.objects[object].fields[slot] = v;
      choose_field(object, slot + 1);
    });
  }

  void each_value(syntax::Type type, const std::function<void(InputValue)>& take) {
    take(semantics::default_input(type));
    if (!type.is_reference()) return take(true);
    const std::size_t known = heap_.objects.size();
    std::size_t count = 0;
    for (std::size_t i = 0; i < known; ++i) {
      if (heap_.objects[i].of != type.of) continue;
      ++count;
      take(semantics::ObjectIndex(i));
    }
    if (count == kScope) return;
    heap_.objects.push_back(semantics::default_object(program_, type.of));
    take(semantics::ObjectIndex(known));
    heap_.objects.pop_back();
  }

  const Program& program_;
  InputHeap heap_;
};

struct NoSolver : guard::Oracle {
  guard::Verdict ask(const guard::Path&, guard::Formula) override { return {}; }
  std::vector<bool> refutes(const guard::Path&, std::span<const guard::Formula> goals) override {
    std::vector<bool> none(goals.size(), false);
    return none;
  }
};

/// An input object has an odd key, a new one an even key.
Slot slot_of(const semantics::Value& v) {
  if (const auto* f = std::get_if<guard::Formula>(&v)) return f->is_true() ? "true" : "false";
  const semantics::Location l = std::get<semantics::Reference>(v).location();
  if (l.is_null()) return "null";
  return static_cast<ObjectKey>(2 * l.index() + (l.is_input() ? 1 : 0));
}

/// The outcome, and the heap as seen from every input object and the result. Nothing if the run is cut.
std::optional<std::string> observed(const Program& program, const InputHeap& heap,
                                    guard::Terms& terms, std::uint32_t unwind = kUnwind) {
  NoSolver solver;
  semantics::Machine machine(program, semantics::PolicyName::concrete,
                             {.unwind = unwind, .scope = {}}, terms, solver);
  semantics::Config c = machine.start(heap);
  for (std::vector<semantics::Config> forks; !c.ended();) machine.step(c, forks);
  const semantics::Outcome& end = c.outcome();
  if (end.kind == semantics::OutcomeKind::cut) return {};
  std::vector<Slot> roots{std::to_string(static_cast<int>(end.kind))};
  for (std::size_t i = 0; i < heap.objects.size(); ++i)
    roots.emplace_back(static_cast<ObjectKey>(2 * i + 1));
  if (end.kind == semantics::OutcomeKind::returned) roots.push_back(slot_of(end.value));
  return canonical(roots, [&](ObjectKey key) {
    const semantics::Object& object = c.heap[key % 2 == 1 ? semantics::Location::input(key / 2)
                                                          : semantics::Location::made(key / 2)];
    ObjectView view{program[object.of].name, {}};
    for (std::size_t f = 0; f < object.fields.size(); ++f)
      view.fields.push_back(slot_of(object.fields[f]));
    return view;
  });
}

report::MethodEquivalence comparison(const Program& before, const Program& after) {
  const ScratchFile old_file(syntax::print(before)), new_file(syntax::print(after));
  equiv::Sources sources{.after = new_file.name()};
  sources.before.program = old_file.name();
  sources.before.entry = syntax::entry_name(before);
  equiv::Settings settings{.accepted = {true, true, true}};
  settings.how.limits = {.k = 8, .unwind = kUnwind, .scope = {{"*", kScope}}};
  settings.how.budget.timeout_seconds = 0;
  const auto found = equiv::compared(sources, settings);
  if (found) return found.value().findings.methods.at(0);
  return {.verdict = EquivVerdict::inconclusive, .reasons = {found.error().message}};
}

/// Changes an expression. Its parts are earlier in the table than it is, so copying an earlier one makes no cycle.
void change(Program& program, std::mt19937& random) {
  const std::size_t at = random() % program.exprs.size();
  syntax::Node& node = program.exprs[at].node;
  const bool is_local = random() % 2 == 0;
  if (auto* choice = std::get_if<syntax::If>(&node); choice != nullptr && is_local) {
    std::swap(choice->then_branch, choice->else_branch);
  } else if (auto* all = std::get_if<syntax::Begin>(&node);
             all != nullptr && all->body.size() > 1) {
    const auto one = all->body.begin() + static_cast<int>(random() % (all->body.size() - 1));
    is_local ? std::iter_swap(one, one + 1) : void(all->body.erase(one));
  } else if (auto* equal = std::get_if<syntax::Equal>(&node); equal != nullptr && is_local) {
    std::swap(equal->left, equal->right);
  } else if (at > 0) {
    const syntax::Expr& other = program.exprs[random() % at];
    if (other.type == program.exprs[at].type) node = syntax::Node(other.node);
  }
}

std::optional<Program> reloaded(const Program& program) {
  auto loaded = syntax::load(Source("random.javalite", syntax::print(program)));
  if (!loaded) return {};
  return std::move(loaded).value();
}

/// Another text with the same behaviour, since equal texts are not explored at all.
Program wrapped(Program program) {
  for (syntax::Method& m : program.methods) {
    program.exprs.push_back({syntax::Begin{{m.body}}, {}});
    m.body = syntax::ExprId(program.exprs.size() - 1);
  }
  return program;
}

std::optional<std::string> violation(const Program& before, const Program& after,
                                     const std::vector<InputHeap>& heaps, Tally& tally) {
  guard::Terms terms;
  bool is_any_complete = false, is_one_cut = false, differs_later = false;
  const auto differing = std::ranges::find_if(heaps, [&](const InputHeap& heap) {
    auto a = observed(before, heap, terms), b = observed(after, heap, terms);
    ++tally["heaps"];
    if (a && b && a != b) return true;
    if (a.has_value() != b.has_value()) {
      a = observed(before, heap, terms, kFarUnwind);
      b = observed(after, heap, terms, kFarUnwind);
      is_one_cut = is_one_cut || !a || !b;
      differs_later = differs_later || (a && b && a != b);
    }
    is_any_complete = is_any_complete || (a && b);
    return false;
  });
  const bool differs = differing != heaps.end();
  const report::MethodEquivalence found = comparison(before, wrapped(after));
  ++tally[report::word(found.verdict)];
  // After a cut that remains, no further path is followed.
  const bool is_right =
      differs || (differs_later && !is_one_cut) ? found.verdict == EquivVerdict::different
      : differs_later                           ? found.verdict >= EquivVerdict::inconclusive
      : is_any_complete && !is_one_cut          ? found.verdict <= EquivVerdict::within_bounds
                                                : found.verdict == EquivVerdict::inconclusive;
  if (is_right) return {};
  return fmt::format(
      "equiv says {} ({}), but {}\nnew version:\n{}", report::word(found.verdict),
      fmt::join(found.reasons, "; "),
      differs ? "they differ on the " + shown(before, *differing) : "no heap differs",
      syntax::print(after));
}

Vocabulary references_and_bools() {
  Vocabulary words = heap_vocabulary();
  words.integers = words.assertions = words.hierarchy = words.exceptions = false;
  words.arrays = words.objects = words.strings = false;
  return words;
}

Tally expect_with_changes(int programs, int changes) {
  return expect_of_random_programs({.count = programs, .vocabulary = references_and_bools()},
                                   [&](const Program& made, const semantics::Bounds&,
                                       Tally& tally) -> std::optional<std::string> {
                                     const Program before = *reloaded(made);
                                     const Heaps heaps(before);
                                     if (heaps.all.size() > kMostHeaps) {
                                       ++tally["with too many heaps"];
                                       return {};
                                     }
                                     if (changes == 0)
                                       return violation(before, before, heaps.all, tally);
                                     const std::string text = syntax::print(before);
                                     std::seed_seq seed(text.begin(), text.end());
                                     std::mt19937 random(seed);
                                     for (int tries = 0, done = 0;
                                          tries < 20 * changes && done < changes; ++tries) {
                                       Program changed = before;
                                       change(changed, random);
                                       const auto after = reloaded(changed);
                                       if (!after || syntax::print(*after) == text) continue;
                                       ++done;
                                       if (auto wrong = violation(before, *after, heaps.all, tally))
                                         return wrong;
                                     }
                                     return {};
                                   });
}

TEST(RandomEquivalence, TheVerdictIsWhatRunningBothVersionsOnEveryHeapGives) {
  Tally tally = expect_with_changes(150, 4);
  EXPECT_GT(tally["different"] * 8, tally["programs"]);
  EXPECT_GT(tally["equivalent"] + tally["equivalent within bounds"], tally["programs"] / 2);
}

TEST(RandomEquivalence, AProgramIsEquivalentToItself) {
  EXPECT_EQ(expect_with_changes(100, 0)["different"], 0U);
}

/// Compares two bodies of `T m(C a, C b)` in a class with the fields `next` and `mark`. kScope leaves inputs out.
EquivVerdict verdict_on(const std::string& type, const std::string& before,
                        const std::string& after) {
  const auto program = [&](const std::string& body) {
    const auto text = fmt::format(
        "(((class C ([C next] [bool mark]) (({} m [C a] [C b] {})))) (C m))", type, body);
    auto loaded = syntax::load(Source("pair.javalite", text));
    if (!loaded) ADD_FAILURE() << loaded.error()[0].message;
    return std::move(loaded).value();
  };
  return comparison(program(before), program(after)).verdict;
}

TEST(Equivalence, AnInputObjectIsOnlyItself) {
  const std::string reads = "(var bool same := ((a $ mark) = (b $ mark)) in ";
  EXPECT_EQ(verdict_on("C", reads + "a)", reads + "(if same b else a))"), EquivVerdict::different);
}

TEST(Equivalence, NewObjectsAreMatchedWhateverTheOrderOfTheirCreation) {
  const std::string both = "(var C x := (new C) in (var C y := (new C) in ";
  EXPECT_EQ(
      verdict_on("C", both + "(begin (x $ next := y) x)))", both + "(begin (y $ next := x) y)))"),
      EquivVerdict::within_bounds);
}

TEST(Equivalence, OneNewObjectIsNotTwo) {
  const std::string one = "(var C x := (new C) in (begin (this $ next := x) x))";
  const std::string two = "(begin (this $ next := (new C)) (new C))";
  EXPECT_EQ(verdict_on("C", one, two), EquivVerdict::different);
  EXPECT_EQ(verdict_on("C", two, one), EquivVerdict::different);
}

TEST(Equivalence, GarbageIsNotCompared) {
  EXPECT_EQ(verdict_on("C", "a", "(var C x := (new C) in (begin (x $ next := b) a))"),
            EquivVerdict::within_bounds);
}

TEST(Equivalence, AnInputObjectThatIsUnlinkedIsStillCompared) {
  const std::string unlinks = "(var C x := (this $ next) in (begin (this $ next := null) ";
  const std::string is_apart = "(not (((x = null) or (x = this)) or ((x = a) or (x = b))))";
  EXPECT_EQ(verdict_on("bool", unlinks + "true))",
                       unlinks + "(if " + is_apart + " (x $ mark := true) else true) true))"),
            EquivVerdict::different);
}

TEST(Equivalence, BothVersionsReadOneInputAsItWasAtTheStart) {
  const std::string flips = "(this $ mark := (not (this $ mark)))";
  EXPECT_LE(verdict_on("bool", flips, "(begin (this $ next) " + flips + ")"),
            EquivVerdict::within_bounds);
  EXPECT_EQ(verdict_on("bool", "(this $ mark := true)", "(begin (this $ mark) true)"),
            EquivVerdict::different);
}

}  // namespace
}  // namespace heapsum::testing::equivalence_test
