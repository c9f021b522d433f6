// SPDX-License-Identifier: Apache-2.0
// An SMT-LIB summary is exact. The programs z3 and cvc5 see only its text, and the names are those of docs/export.md.
#include <sstream>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/base/files.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/report/writers.hpp>

#include "exactness.hpp"
#include "javalite_text.hpp"
#include "samples.hpp"
#include "solver_process.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::smt_summary_test {
namespace {

using semantics::InputHeap;
using semantics::InputValue;
using semantics::Location;
using semantics::ObjectIndex;
using syntax::ClassId;
using syntax::FieldSlot;

std::string exported(const syntax::Program& program, const Explored& e) {
  std::ostringstream text;
  const auto writer = report::make_smt_writer(program, text);
  report::DescribedPlaces places(program);
  report::Tail tail;
  for (const semantics::Config& ended : e.ended)
    writer->put(writer->rendered(report::describe_whole(places, *e.terms, ended, ended)),
                ++tail.stats.complete);
  writer->end(tail);
  return text.str();
}

std::string bits(std::int64_t n, bool is_long) {
  return is_long ? fmt::format("(_ bv{} 64)", static_cast<std::uint64_t>(n))
                 : fmt::format("(_ bv{} 32)", static_cast<std::uint32_t>(n));
}

/// A concrete input, with a term for each of its objects.
class Input {
 public:
  Input(const syntax::Program& program, InputHeap heap)
      : program_(program), entry_(syntax::entry_name(program)), heap_(std::move(heap)) {
    if (program.has_this()) terms_.push_back(parameter("this"));
    if (program.statics) terms_.emplace_back("statics");
    const std::size_t first = terms_.size();
    for (std::size_t i = first; i < heap_.objects.size(); ++i)
      terms_.push_back(
          fmt::format("(input |class/{}| {})", program[heap_.objects[i].of].name, i - first));
  }

  /// Fixes what the judge's run has read, and nothing else.
  [[nodiscard]] std::string formula(const Judged& judged) const {
    std::string all =
        program_.has_this() ? fmt::format("(= (input-id {}) (- 1))", terms_[0]) : "true";
    for (std::size_t i = 0; i < heap_.arguments.size(); ++i)
      all += equation(parameter(parameters()[i].name), heap_.arguments[i],
                      parameters()[i].type.resolved);
    for (std::size_t i = 0; i < heap_.objects.size(); ++i) {
      const auto& [of, fields] = heap_.objects[i];
      for (std::size_t f = 0; f < fields.size(); ++f)
        if (is_exported(of, f) && (judged.decided.contains({i, f}) || is_length(of, f)))
          all += equation(cell("", terms_[i], of, f), fields[f], type_at(of, f));
    }
    return "(and true " + all + ")";
  }

  /// Reads all that the roots reach in the solver's model.
  void read(const SolverProcess& solver, std::int64_t longest) {
    for (std::string& term : terms_) term = solver.value(term);
    for (std::size_t i = 0; i < heap_.arguments.size(); ++i)
      heap_.arguments[i] =
          read_value(solver, parameter(parameters()[i].name), parameters()[i].type.resolved);
    for (std::size_t i = 0; i < heap_.objects.size(); ++i) {
      const ClassId of = heap_.objects[i].of;
      std::vector<InputValue> fields = heap_.objects[i].fields;
      for (std::size_t f = 0; f < fields.size(); ++f) {
        if (is_exported(of, f))
          fields[f] = read_value(solver, cell("", terms_[i], of, f), type_at(of, f));
        if (f > 0 || !syntax::is_array(program_, of)) continue;
        auto& length = std::get<std::int64_t>(fields[0]);
        length =
            std::min(length, longest + 1);  // an array that the path has not met has any length
        fields.resize(static_cast<std::size_t>(length) + 1);
      }
      heap_.objects[i].fields = fields;
    }
  }

  /// What the concrete machine does with the input, as a formula about the summary.
  [[nodiscard]] std::string behaviour(const semantics::Bounds& bounds) const {
    guard::Terms terms;
    const auto unused = solver::make_chain(terms, {});
    semantics::Machine machine(program_, semantics::PolicyName::concrete,
                               {.unwind = bounds.unwind, .scope = {}}, terms, *unused);
    semantics::Config c = machine.start(heap_);
    for (std::vector<semantics::Config> forks; !c.ended();) machine.step(c, forks);
    const semantics::Outcome& o = c.outcome();
    std::string all = fmt::format("(= |{}/outcome| |{}|)", entry_, word(o.kind));
    if (o.kind == semantics::OutcomeKind::exception)
      all += fmt::format("(= |{}/exception| |class/{}|)", entry_, program_[o.of].name);
    std::vector<Location> reached;
    for (std::size_t i = 0; i < terms_.size(); ++i) reached.push_back(Location::input(i));
    if (o.kind == semantics::OutcomeKind::returned)
      all += fmt::format("(= |{}/result| {})", entry_, term_of(c, o.value, reached));
    for (std::size_t i = 0; i < reached.size(); ++i) {
      const semantics::Object& object = c.heap[reached[i]];
      const std::string holder = term_of(c, semantics::Reference(reached[i]), reached);
      for (std::size_t f = 0; f < object.fields.size(); ++f)
        if (is_exported(object.of, f) && !(reached[i].is_input() && is_length(object.of, f)))
          all += fmt::format("(= {} {})", cell(entry_ + "/", holder, object.of, f),
                             term_of(c, object.fields[f], reached));
    }
    return "(and true " + all + ")";
  }

  [[nodiscard]] const InputHeap& heap() const { return heap_; }

 private:
  [[nodiscard]] const std::vector<syntax::Parameter>& parameters() const {
    return program_[program_.entry].parameters;
  }
  [[nodiscard]] std::string parameter(const std::string& name) const {
    return fmt::format("|{}${}|", entry_, name);
  }
  [[nodiscard]] syntax::Type type_at(ClassId of, std::size_t f) const {
    return syntax::field(program_, of, FieldSlot(f)).type.resolved;
  }
  [[nodiscard]] bool is_length(ClassId of, std::size_t f) const {
    return f == 0 && syntax::has_length(program_, of);
  }
  [[nodiscard]] bool is_exported(ClassId of, std::size_t f) const {
    return syntax::has_slot(program_, of, FieldSlot(f)) &&
           !syntax::field(program_, of, FieldSlot(f)).is_ghost;
  }

  [[nodiscard]] std::string cell(const std::string& prefix, const std::string& holder, ClassId of,
                                 std::size_t f) const {
    if (f > 0 && syntax::is_array(program_, of))
      return fmt::format("(|{}{}$at| {} (_ bv{} 32))", prefix, program_[of].name, holder, f - 1);
    while (f < program_[of].inherited) of = program_[of].extends->resolved;
    return fmt::format("(|{}{}${}| {})", prefix, program_[of].name, program_[of].fields[f].name,
                       holder);
  }

  [[nodiscard]] std::string equation(const std::string& term, const InputValue& v,
                                     syntax::Type type) const {
    std::string value = "null";
    if (const auto* object = std::get_if<ObjectIndex>(&v)) value = terms_[object->index()];
    if (const auto* truth = std::get_if<bool>(&v)) value = *truth ? "true" : "false";
    if (const auto* n = std::get_if<std::int64_t>(&v))
      value = bits(*n, type.kind == syntax::Type::Kind::long_integer);
    return fmt::format(" (= {} {})", term, value);
  }

  std::string term_of(const semantics::Config& c, const semantics::Value& v,
                      std::vector<Location>& reached) const {
    if (const auto* f = std::get_if<guard::Formula>(&v)) return f->is_true() ? "true" : "false";
    if (const auto* t = std::get_if<guard::NumberTerm>(&v)) return bits(t->value(), t->is_wide());
    const Location l = std::get<semantics::Reference>(v).location();
    if (l.is_null()) return "null";
    if (std::ranges::count(reached, l) == 0) reached.push_back(l);
    return l.is_input()
               ? terms_[l.index()]
               : fmt::format("(new |class/{}| {})", program_[c.heap[l].of].name, l.index() + 1);
  }

  InputValue read_value(const SolverProcess& solver, const std::string& term, syntax::Type type) {
    const std::string value = solver.value(term);
    if (type.is_number()) {
      const auto n = static_cast<std::int64_t>(
          std::stoull(value.substr(2), nullptr, value[1] == 'x' ? 16 : 2));
      return type.kind == syntax::Type::Kind::long_integer ? n : static_cast<std::int32_t>(n);
    }
    if (!type.is_reference()) return value == "true";
    if (value == "null") return semantics::NullValue{};
    const auto index = static_cast<std::size_t>(std::ranges::find(terms_, value) - terms_.begin());
    if (index < terms_.size()) return ObjectIndex(index);
    const auto is_of = [&](const syntax::Class& c) {
      return value.starts_with("(input class/" + c.name + " ") ||
             value.starts_with("(input |class/" + c.name + "|");
    };
    const auto of = std::ranges::find_if(program_.classes, is_of);
    if (of == program_.classes.end())
      throw std::runtime_error(term + " is no input object: " + value);
    terms_.push_back(value);
    heap_.objects.push_back(semantics::default_object(
        program_, ClassId(static_cast<std::size_t>(of - program_.classes.begin()))));
    return ObjectIndex(index);
  }

  const syntax::Program& program_;
  std::string entry_;
  InputHeap heap_;
  std::vector<std::string> terms_;
};

std::optional<std::string> violation(const std::string& command, const syntax::Program& program,
                                     semantics::Bounds bounds, Tally& tally) {
  constexpr std::size_t kMostPaths = 60, kHeaps = 12, kRows = 4096;
  const auto plain = compared(program, bounds, tally);
  if (!plain) return std::nullopt;
  if (plain->summary.ended.size() > kMostPaths) return ++tally[kSkipped], std::nullopt;
  bounds.shares_from = 2;
  const Explored e = explored(program, semantics::PolicyName::summary, bounds, {{}, {}, {}, kRows});
  const SolverProcess solver(command);
  solver.tell("(set-option :produce-models true)\n" + exported(program, e) + "(push 1)");
  const auto answers = [&](const std::string& formula, const char* answer) {
    const std::string given = solver.ask("(pop 1) (push 1) (assert " + formula + ") (check-sat)");
    ++tally[given == "unknown" ? kSkipped : "queries"];
    return given == "unknown" ? std::nullopt : std::optional(given == answer);
  };
  const std::string entry = syntax::entry_name(program);
  std::string earlier = "false false";
  for (std::size_t i = 0; i < e.ended.size(); ++i) {
    const std::string path = fmt::format("|{}/{}/condition|", entry, i + 1);
    if (answers(fmt::format("(and {} (or {}))", path, earlier), "unsat") == false)
      return path + " overlaps an earlier path";
    earlier += " " + path;
    const auto has_model = answers(path, "sat");
    if (has_model == false) return path + " has no input";
    // The concrete machine has no bounds on inputs or lengths.
    if (!has_model || is_cut_by_length(e.ended[i]) ||
        e.ended[i].outcome().bound == semantics::Bound::inputs)
      continue;
    Input input(program, semantics::default_input_heap(program));
    input.read(solver, bounds.array_length);
    if (const std::string ran = input.behaviour(bounds); solver.value(ran) != "true")
      return fmt::format("{} differs from the concrete run {}\n{}", path, ran,
                         shown(program, input.heap()));
    ++tally["models"];
  }
  for (std::size_t i = 0; i < plain->heaps.size(); i += 1 + plain->heaps.size() / kHeaps) {
    const std::string input = Input(program, plain->heaps[i].heap).formula(plain->heaps[i]);
    if (answers(input, "sat") == false) return "an input is no model: " + input;
    if (answers(fmt::format("(and {} (not |{}/within-bounds|))", input, entry), "unsat") == false)
      return "an input has no path: " + input;
    ++tally["heaps"];
  }
  return std::nullopt;
}

class RandomSmtSummaries : public ::testing::TestWithParam<std::string> {
 protected:
  static std::string command() {
    return GetParam() == "z3" ? "z3 -in" : "cvc5 --incremental --lang smt2 --rlimit-per 2000000";
  }
};

TEST_P(RandomSmtSummaries, PartitionTheBoundedInputsAndAgreeWithConcreteRuns) {
  Vocabulary vocabulary = attribute_vocabulary();
  vocabulary.floats = false;  // export_test.cpp has each operation on them
  const Tally tally =
      expect_of_random_programs({.count = sampled(1000), .vocabulary = vocabulary},
                                [](const auto& program, const auto& bounds, Tally& t) {
                                  return violation(command(), program, bounds, t);
                                });
  EXPECT_GT(tally.at("models"), sampled(1500U));
}

TEST_P(RandomSmtSummaries, AreAlsoExactForWritesThroughAliases) {
  for (const char* name :
       {"aliasing/union", "aliasing/shelf", "textbook/dlist-reverse", "textbook/hash-put"}) {
    Tally tally;
    const std::uint32_t k =
        std::string_view(name).ends_with("shelf") ? 1 : 2;  // the judge lists all heaps
    const auto program = loaded(
        read_file(fmt::format("{}/proofs-tests/bench/{}.javalite", root().string(), name)).value());
    EXPECT_EQ(violation(command(), program, {.k = k, .unwind = 2, .scope = {}}, tally).value_or(""),
              "")
        << name;
    EXPECT_GT(tally["models"], 2U) << name;
  }
}

INSTANTIATE_TEST_SUITE_P(Solvers, RandomSmtSummaries, ::testing::Values("z3", "cvc5"),
                         [](const auto& one) { return one.param; });

}  // namespace
}  // namespace heapsum::testing::smt_summary_test
