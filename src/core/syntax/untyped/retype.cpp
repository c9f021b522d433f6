// SPDX-License-Identifier: Apache-2.0
// A cell of the typed program holds one sort. A value of another sort is replaced by null, false or 0
// where no use can tell the difference; elsewhere the path ends as unsupported.
#include <fmt/format.h>

#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/standard.hpp>

#include "rewriting.hpp"
#include "words.hpp"

namespace heapsum::syntax {

namespace {

constexpr std::string_view described(Sort sort) {
  switch (sort) {
    case Sort::reference: return "a reference";
    case Sort::boolean: return "a bool";
    case Sort::number: return "a number";
    case Sort::unit: return "unit";
  }
  return {};
}

class Retyping {
 public:
  Retyping(Program& program, const Inference& inferred, Complaints& warnings)
      : program_(program),
        inferred_(inferred),
        resolved_(inferred.resolved()),
        graph_(inferred.graph()),
        warnings_(warnings) {}

  void run() {
    for (const Declaration& d : inferred_.declarations()) declare(d);
    for (const Inference::Equality& e : inferred_.equalities()) compare(e);
    for (const Delivery& d : inferred_.deliveries()) convert(d);
    for (const auto& [use, name] : inferred_.out_of_scope()) fail_at(use, name);
  }

 private:
  using Declaration = Inference::Declaration;
  using Delivery = Inference::Delivery;

  [[nodiscard]] std::string type_name(const Declaration& d) const {
    const Cell& cell = graph_.representative(d.cell);
    const bool is_input = graph_[d.cell].fixed.has_value();
    const Sort sort = graph_.sort_of(d.cell);
    if (is_input && graph_[d.cell].fixed != sort) return d.type->name;
    switch (sort) {
      case Sort::boolean: return "bool";
      case Sort::unit: return std::string(kUnit);
      case Sort::number: return graph_[d.cell].declared.has(Sort::number) ? d.type->name : "int";
      case Sort::reference: break;
    }
    const auto of = cell.values.of ? cell.values.of : cell.declared.of;
    return of ? resolved_[*of].name : std::string(kObject);
  }

  void declare(const Declaration& d) {
    const std::string name = type_name(d);
    if (!d.name.empty()) warn_of_type(d, name);
    d.type->name = name;
  }

  void warn_of_type(const Declaration& d, const std::string& name) {
    const TypeName& type = *d.type;
    const Values declared = inferred_.values_of(type.name);
    const Values actual = inferred_.values_of(name);
    if (warnings_.full()) return;
    if (declared.sorts == 0)
      return warnings_.add(type.where,
                           fmt::format("no class {}; the variable {} is read as {}",
                                       quoted(type.name), quoted(d.name), shown(name)),
                           did_you_mean(type.name, inferred_.table().class_names()));
    const bool fits = declared.of && actual.of ? is_subclass(resolved_, *actual.of, *declared.of)
                                               : declared == actual;
    const bool is_result = d.kind == Declaration::Kind::result;
    // In the model's programs, unit is the result of any method that is called for its effect.
    if (fits || (is_result && declared.has(Sort::unit))) return;
    const bool is_input = graph_[d.cell].fixed.has_value();
    const bool is_null = actual.of && !graph_.representative(d.cell).values.of;
    const std::string found = is_null ? "null" : shown(name);
    warnings_.add(type.where,
                  fmt::format("{} is declared as {}, but {} {}", quoted(d.name), shown(type.name),
                              is_result ? "returns" : "may hold", found),
                  is_input ? fmt::format("in the input it may be any {} too", found) : "");
  }

  void fail_at(ExprId use, const std::string& variable) {
    warnings_.add(program_[use].where,
                  fmt::format("the scope of the variable {} has ended", quoted(variable)),
                  "a path that gets here ends as a null dereference");
    Replacement made(program_, use, reported_text(program_, use));
    Begin all{children(program_[use].node)};
    all.body.push_back(made.stuck(made.add(Null{}), {}));
    made.finish(made.add(std::move(all)));
  }

  /// Values of different sorts are never equal.
  void compare(const Inference::Equality& e) {
    if (graph_.sort_of(e.left) == graph_.sort_of(e.right)) return;
    const Equal equal = std::get<Equal>(program_[e.expr].node);
    if (graph_[e.left].values.sorts != 0 && graph_[e.right].values.sorts != 0)
      warnings_.add(program_[e.expr].where,
                    fmt::format("{} is never equal to {}", described(graph_.sort_of(e.left)),
                                described(graph_.sort_of(e.right))));
    Replacement made(program_, e.expr, reported_text(program_, e.expr));
    made.finish(made.add(Begin{{equal.left, equal.right, made.add(Boolean{false})}}));
  }

  void convert(const Delivery& d) {
    const Values values = graph_.representative(d.from).values;
    const Sort held = graph_.sort_of(d.from);
    const Cell& taker = graph_.representative(d.to);
    const Sort wanted = graph_.sort_of(d.to);
    // The declaration of a cell that holds only null, or nothing, has some class that may not fit.
    const bool is_vague = values.sorts == 0 || (held == Sort::reference && !values.of);
    if (held == wanted && !(d.is_declared && is_vague)) return;
    const bool is_told = taker.uses.as_value ||
                         (taker.uses.as_condition && held == Sort::boolean) ||
                         (taker.uses.as_object && held == Sort::reference && values.of);
    const bool differs = held != wanted && values.sorts != 0;
    if (differs && !program_.written.contains(d.expr)) warn_of_value(d, is_told);
    Replacement made(program_, d.expr, reported_text(program_, d.expr));
    Begin all{{made.original()}};
    if (differs && d.is_tested)
      all.body.push_back(made.stuck(made.add(Null{}), {}));
    else if (differs && is_told)
      all.body.push_back(made.add(Unsupported{fmt::format(R"("{} is kept where {} is expected")",
                                                          described(held), described(wanted))}));
    all.body.push_back(default_value(made, wanted, taker));
    made.finish(made.add(std::move(all)));
  }

  void warn_of_value(const Delivery& d, bool is_told) {
    const Sort wanted = graph_.sort_of(d.to);
    if (wanted == Sort::unit && !is_told) return;
    const Cell& taker = graph_.representative(d.to);
    std::string hint = "it is read as null";
    if (wanted != Sort::reference)
      hint = wanted == Sort::boolean ? "it is read as false" : "it is read as 0";
    if (is_told) hint = "a path that gets here ends as unsupported";
    const bool is_object = taker.uses.as_object && taker.declared.sorts == 0 && taker.fixed;
    if (is_object) hint = "a path that gets here ends as a failure";
    warnings_.add(program_[d.expr].where,
                  fmt::format("this is {}, where {} is expected", described(graph_.sort_of(d.from)),
                              described(wanted)),
                  std::move(hint));
  }

  /// A null whose members are accessed needs a class.
  ExprId default_value(Replacement& made, Sort sort, const Cell& taker) const {
    if (sort == Sort::boolean) return made.add(Boolean{false});
    if (sort == Sort::number) return made.add(Convert{Type::Kind::byte, made.add(Integer{0})});
    const ExprId null = made.add(Null{});
    if (sort == Sort::unit || !taker.uses.as_object || !taker.values.of) return null;
    return made.let(resolved_[*taker.values.of].name, "null!", null, made.variable("null!"));
  }

  Program& program_;
  const Inference& inferred_;
  const Program& resolved_;
  const ValueGraph& graph_;
  Complaints& warnings_;
};

}  // namespace

void retype(Program& program, const Inference& inferred, Complaints& warnings) {
  Retyping(program, inferred, warnings).run();
}

}  // namespace heapsum::syntax
