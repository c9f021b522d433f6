// SPDX-License-Identifier: Apache-2.0
#include "trace_reading.hpp"

#include <algorithm>
#include <map>

namespace heapsum::testing {
namespace {

/// Input locations stand for the objects of the concrete heap here.
class TraceReading {
  using Location = semantics::Location;

 public:
  TraceReading(const semantics::Machine& machine, const semantics::Config& ended,
               const semantics::InputHeap& heap)
      : machine_(machine), view_(machine.oracle().traces()->view()), ended_(ended), heap_(heap) {}

  std::optional<Instance> run(const semantics::deferred::Expansion& expansion) {
    view_.follow(expansion.state.trace);
    read_parameters();
    for (const guard::TraceLink* link : view_.links) {
      is_of_path_ = link->size <= ended_.trace.newest->size;
      if (!std::visit([&](const auto& entry) { return this->add(entry); }, link->entry))
        return std::nullopt;
    }
    Instance instance{expansion.state, nullptr, {}};
    const semantics::Heap& listed = expansion.state.heap;
    for (std::size_t i = 0; i < expansion.terms.size(); ++i) {
      const Location l = Location::input(i), object = values_[expansion.terms[i]];
      if (!holds(listed.input(l).exists)) continue;
      instance.objects[l] = semantics::ObjectIndex(object.index());
      if (const auto& kind = listed[l].kind)
        model_.set(kind->choice,
                   static_cast<std::uint32_t>(std::ranges::find(kind->classes, class_of(object)) -
                                              kind->classes.begin()));
    }
    instance.model = model();
    return instance;
  }

 private:
  [[nodiscard]] guard::ModelPtr model() const {
    return std::make_shared<const guard::Model>(model_);
  }
  bool holds(guard::Formula f) { return f.is_true() || evaluator_.holds(f, model()); }

  void read_parameters() {
    std::size_t bools = 0, numbers = 0;
    for (const semantics::InputValue& v : heap_.arguments) {
      if (const auto* b = std::get_if<bool>(&v)) model_.set(guard::BoolSymbol(bools++), *b);
      if (const auto* n = std::get_if<std::int64_t>(&v))
        model_.set(guard::NumberSymbol(numbers++), *n);
    }
  }

  [[nodiscard]] syntax::ClassId class_of(Location l) const {
    return l.is_input() ? heap_.objects[l.index()].of : ended_.heap[l].of;
  }

  [[nodiscard]] bool is_among(Location l, guard::KindSet kinds) const {
    using enum guard::Kind::Origin;
    guard::Kind::Origin origin = l.is_null() ? null : allocated;
    if (l.is_input())
      origin = semantics::constant_at(machine_.program(), l.index()) != nullptr ? constant : input;
    return std::ranges::any_of(view_.signature.kinds[kinds], [&](const guard::Kind& kind) {
      return kind.origin == origin && (l.is_null() || kind.of == class_of(l).value);
    });
  }

  [[nodiscard]] const guard::Content* written(const guard::Place& at) const {
    for (guard::WriteId w = at.after; w != guard::kAtEntry; w = view_.before(w))
      if (!values_[at.base].is_null() && values_[view_.write(w).place.base] == values_[at.base])
        return &view_.write(w).value;
    return nullptr;
  }

  template <typename T>
  [[nodiscard]] const T* at_entry(const guard::Place& at) const {
    const Location holder = values_[at.base];
    if (!holder.is_input() || at.access->is_ghost) return nullptr;
    const auto& fields = heap_.objects[holder.index()].fields;
    return at.access->slot < fields.size() ? std::get_if<T>(&fields[at.access->slot]) : nullptr;
  }

  Location value_of(const guard::Term& term) {
    const auto located = [](const semantics::ObjectIndex* object) {
      return object != nullptr ? Location::input(object->index()) : Location::null();
    };
    switch (term.form) {
      case guard::Term::Form::object:
        return semantics::deferred::location_of(view_, static_cast<guard::TermId>(values_.size()));
      case guard::Term::Form::parameter:
        return located(
            std::get_if<semantics::ObjectIndex>(&heap_.arguments[term.place.access->slot - 1]));
      case guard::Term::Form::read:
        if (const auto* value = written(term.place))
          return values_[std::get<guard::TermId>(*value)];
        return located(at_entry<semantics::ObjectIndex>(term.place));
      case guard::Term::Form::select:
        for (const auto& [when, t] : *term.cases)
          if (holds(when)) return values_[t];
    }
    return Location::null();
  }

  bool add(const guard::Term& term) {
    const Location l = values_.emplace_back(value_of(term));
    if (!is_of_path_ || !l.is_input() || depths_.contains(l)) return true;
    const std::uint32_t count = ++counts_[class_of(l)];
    const guard::Access* access = term.place.access;
    depths_[l] = access == nullptr ? 0 : depths_.at(values_[term.place.base]) + access->step;
    return access == nullptr ||
           (depths_[l] <= machine_.bounds().k && count <= machine_.bounds().scope_of(class_of(l)));
  }

  bool add(const guard::Symbol& symbol) {
    if (symbol.form == guard::Symbol::Form::parameter) return true;
    const guard::Terms& terms = machine_.terms();
    if (const auto* f = std::get_if<guard::Formula>(&symbol.value)) {
      model_.set(guard::BoolSymbol(terms.node(*f).a), symbol.form == guard::Symbol::Form::atom
                                                          ? add(symbol.fact)
                                                          : truth_at(symbol.place));
    } else {
      model_.set(guard::NumberSymbol(terms.node(std::get<guard::NumberTerm>(symbol.value)).symbol),
                 number_at(symbol.place));
    }
    return true;
  }

  bool truth_at(const guard::Place& at) {
    if (const auto* value = written(at)) return holds(std::get<guard::Formula>(*value));
    const auto* given = at_entry<bool>(at);
    return given != nullptr && *given;
  }

  std::int64_t number_at(const guard::Place& at) {
    if (const auto* value = written(at))
      return evaluator_.value(std::get<guard::NumberTerm>(*value), model());
    const auto* given = at_entry<std::int64_t>(at);
    return given != nullptr ? *given : 0;
  }

  bool add(const guard::Fact& fact) {
    if (fact.form == guard::Fact::Form::among) return is_among(values_[fact.a], fact.b);
    return (values_[fact.a] == values_[fact.b]) != (fact.form == guard::Fact::Form::apart);
  }
  bool add(const guard::Literal& literal) { return holds(literal.formula); }
  static bool add(const guard::Write&) { return true; }
  static bool add(const guard::Element&) { return true; }
  static bool add(const guard::Call&) { return true; }

  const semantics::Machine& machine_;
  guard::TraceView& view_;
  const semantics::Config& ended_;
  const semantics::InputHeap& heap_;
  bool is_of_path_ = true;        // else the entry only defines a part of the expansion
  std::vector<Location> values_;  // by term
  std::map<Location, std::uint32_t> depths_{{Location::null(), 0}};
  std::map<syntax::ClassId, std::uint32_t> counts_;
  guard::Model model_;
  guard::Evaluator evaluator_{machine_.terms()};
};

}  // namespace

std::optional<Instance> instance_of(const semantics::Machine& machine,
                                    const semantics::Config& ended,
                                    const semantics::deferred::Expansion& expansion,
                                    const semantics::InputHeap& heap) {
  return TraceReading(machine, ended, heap).run(expansion);
}

}  // namespace heapsum::testing
