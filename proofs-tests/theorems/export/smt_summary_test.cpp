// SPDX-License-Identifier: Apache-2.0
// An SMT-LIB summary is exact. The programs z3 and cvc5 see only its text, and the names are those of docs/reference/formats.md.
#include <sstream>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/base/files.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/report/writers.hpp>
#include <heapsum/semantics/numbers.hpp>

#include "sampled_programs.hpp"
#include "samples.hpp"
#include "solver_process.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::smt_summary_test {
namespace {

using namespace sampled_runs;
using semantics::InputValue;

/// Returns nothing if the writer refuses a path.
std::optional<std::string> exported(Exploration& summary) {
  std::ostringstream text;
  const auto writer = report::make_smt_writer(summary.task.program(), text);
  report::Tail tail;
  for (const Config& ended : summary.paths)
    writer->put(writer->rendered(summary.desk.describe(ended, report::Formulas::whole)),
                ++tail.stats.complete);
  writer->end(tail);
  return writer->failure().empty() ? std::optional(text.str()) : std::nullopt;
}

std::string bits(std::int64_t n, guard::NumberType type) {
  using enum guard::NumberType;
  if (type == float32) return fmt::format("((_ to_fp 8 24) {})", bits(n, int32));
  if (type == float64) return fmt::format("((_ to_fp 11 53) {})", bits(n, int64));
  return type == int64 ? fmt::format("(_ bv{} 64)", static_cast<std::uint64_t>(n))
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

  /// Fixes the parameters and the fields of the input's objects, and nothing else.
  [[nodiscard]] std::string formula() const {
    std::string all =
        program_.has_this() ? fmt::format("(= (input-id {}) (- 1))", terms_[0]) : "true";
    for (std::size_t i = 0; i < heap_.arguments.size(); ++i)
      all += equation(parameter(parameters()[i].name), heap_.arguments[i],
                      parameters()[i].type.resolved);
    for (std::size_t i = 0; i < heap_.objects.size(); ++i) {
      const auto& [of, fields] = heap_.objects[i];
      for (std::size_t f = 0; f < fields.size(); ++f)
        if (is_exported(of, f))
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
  [[nodiscard]] std::string behaviour(const Config& c) const {
    const semantics::Outcome& o = c.outcome();
    std::string all = fmt::format("(= |{}/outcome| |{}|)", entry_, word(o.kind));
    if (o.kind == semantics::OutcomeKind::exception)
      all += fmt::format("(= |{}/exception| |class/{}|)", entry_, program_[o.of].name);
    std::vector<Location> reached;
    reached.reserve(terms_.size());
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
      value = bits(*n, semantics::number_type(type.kind));
    return fmt::format(" (= {} {})", term, value);
  }

  std::string term_of(const semantics::Config& c, const semantics::Value& v,
                      std::vector<Location>& reached) const {
    if (const auto* f = std::get_if<guard::Formula>(&v)) return f->is_true() ? "true" : "false";
    if (const auto* t = std::get_if<guard::NumberTerm>(&v)) return bits(t->value(), t->width());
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

class Questions {
 public:
  Questions(const SolverProcess& solver, const Exploration& summary, Tally& tally)
      : solver_(solver), summary_(summary), program_(summary.task.program()), tally_(tally) {}

  /// The solver chooses an input of each path.
  void check_paths() {
    std::string earlier = "false false";
    for (std::size_t i = 0; i < summary_.paths.size(); ++i) {
      const std::string path = condition(i);
      expect("unsat", fmt::format("(and {} (or {}))", path, earlier), "paths overlap");
      earlier += " " + path;
      // The concrete machine has no bounds on inputs or lengths.
      if (has_no_input(summary_.paths[i]) || !expect("sat", path, "a path has no input") ||
          summary_.paths[i].outcome().bound == semantics::Bound::lengths)
        continue;
      Input input(program_, semantics::default_input_heap(program_));
      input.read(solver_, summary_.task.bounds.array_length);
      const std::string ran =
          input.behaviour(concrete_end(program_, summary_.task.bounds, input.heap()));
      if (solver_.value(ran) != "true")
        throw std::runtime_error(fmt::format("{} differs from the concrete run {}\n{}", path, ran,
                                             shown(program_, input.heap())));
      ++tally_["models"];
    }
  }

  void check(const Sample& sample) {
    const Input input(program_, sample.heap);
    std::string claim = sample.ended ? input.behaviour(*sample.ended) : "true";
    if (sample.path) claim += fmt::format(" |{}/within-bounds|", entry_name(program_));
    for (std::size_t i = 0; i < summary_.paths.size(); ++i)
      if (sample.path || !has_no_input(summary_.paths[i]))
        claim += fmt::format(" (= {} {})", condition(i), sample.path == i);
    expect("sat", input.formula(), "an input is no model");
    expect("unsat", fmt::format("(and {}\n(not (and true {})))", input.formula(), claim),
           "an input has another path or effect");
    ++tally_[sample.path ? "inputs" : "inputs beyond the bounds"];
  }

 private:
  [[nodiscard]] std::string condition(std::size_t path) const {
    return fmt::format("|{}/{}/condition|", entry_name(program_), path + 1);
  }

  /// False if the solver gives up.
  bool expect(const char* answer, const std::string& formula, const std::string& otherwise) {
    const std::string given = solver_.ask("(pop 1) (push 1) (assert " + formula + ") (check-sat)");
    ++tally_[given == "unknown" ? "unanswered" : "queries"];
    if (given != "unknown" && given != answer) throw std::runtime_error(otherwise + ": " + formula);
    return given == answer;
  }

  const SolverProcess& solver_;
  const Exploration& summary_;
  const syntax::Program& program_;
  Tally& tally_;
};

class RandomSmtSummaries : public ::testing::TestWithParam<std::tuple<std::string, task::Sets>> {
 protected:
  static bool is_z3() { return std::get<0>(GetParam()) == "z3"; }

  static void check(Exploration& summary, const std::vector<Sample>& samples, Tally& tally) {
    const auto text = exported(summary);
    if (!text) return void(++tally["refused"]);
    const SolverProcess solver(is_z3() ? "z3 -in"
                                       : "cvc5 --incremental --lang smt2 --rlimit-per 2000000");
    solver.tell(*text + "(push 1)");
    Questions questions(solver, summary, tally);
    for (const Sample& sample : samples) questions.check(sample);
    // A search for floats takes solvers too long.
    if (!text->contains("Float")) questions.check_paths();
  }

  static Trial trial() {
    return {.law = check, .sets = std::get<1>(GetParam()), .mutations = is_z3() ? 2U : 0U};
  }
};

TEST_P(RandomSmtSummaries, PartitionTheBoundedInputsAndAgreeWithConcreteRuns) {
  const unsigned count = sampled(is_z3() ? 200U : 75U);
  Tally tally = expect_of_series(trial(), count);
  EXPECT_GT(tally["models"], count * 3 / 2);
  EXPECT_LE((tally["refused"] + tally["unanswered"]) * 10, count);
}

TEST_P(RandomSmtSummaries, AreAlsoExactForRarePrograms) { expect_of_rare_programs(trial()); }

TEST_P(RandomSmtSummaries, AreAlsoExactForWritesThroughAliases) {
  for (const char* name :
       {"aliasing/union", "aliasing/shelf", "textbook/dlist-reverse", "textbook/hash-put"}) {
    Tally tally;
    const std::uint32_t k = std::string_view(name).ends_with("shelf") ? 1 : 2;  // few lazy paths
    expect_of_program(
        trial(),
        read_file(fmt::format("{}/proofs-tests/bench/{}.javalite", root().string(), name)).value(),
        {.k = k, .unwind = 2}, tally);
    EXPECT_GT(tally["models"], 2U) << name;
  }
}

INSTANTIATE_TEST_SUITE_P(
    Solvers, RandomSmtSummaries,
    ::testing::Combine(::testing::Values("z3", "cvc5"),
                       ::testing::Values(task::Sets::listed, task::Sets::deferred)),
    [](const auto& one) {
      return std::get<0>(one.param) + "_" + name_of_sets({std::get<1>(one.param), 0});
    });

}  // namespace
}  // namespace heapsum::testing::smt_summary_test
