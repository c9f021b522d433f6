// SPDX-License-Identifier: Apache-2.0
#include "summaries/invariant/passes.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/syntax/reach.hpp>

namespace heapsum::unfold::trees {

/// Gives each read of a level its formal, and each call its guess.
class Passes::Evaluation {
 public:
  Evaluation(Passes& passes, std::optional<RecursionId> pass, Calls calls)
      : passes_(passes),
        m_(passes.measures),
        subject_(m_.subject),
        logic_(m_.logic),
        pass_(pass),
        calls_(calls) {
    hooks.read = [this](const Field& f, const Expr& holder) { return read(f, holder); };
    hooks.call = [this](RecursionId id, const Exprs& arguments, const Expr& guard) {
      return call(id, arguments, guard);
    };
    hooks.fail = [this](const Site& site, const Expr& guard) {
      level.errors.emplace_back(site, guard);
    };
    hooks.is_object = [this](const Expr& e) { return is_key_of_root(e); };
    if (calls == Calls::exact)
      doubt_skipped(logic_, hooks, [this] { return logic_.fresh(logic_.yes.get_sort()); });
  }

  Hooks hooks;
  PassLevel level;

 private:
  [[nodiscard]] bool is_key_of_root(const Expr& e) const {
    for (std::size_t k = kSelf + 1; pass_ && k < m_.keys.size(); ++k)
      if (m_.keys[k].is_of_root() && m_.keys[k].field->is_required && is(e, m_.own[k])) return true;
    return false;
  }

  Expr read(const Field& f, const Expr& holder) {
    if (is(holder, logic_.end) && !f.is_ghost) return logic_.content(f, holder);
    if (subject_.is_holder(holder) && &f == subject_.root)
      return pass_ ? passes_.top : m_.own[kSelf];
    if (const auto own = subject_.own_number(f); own && subject_.is_holder(holder))
      return subject_.own[*own].at_entry;
    const bool is_of_tree = subject_.is_of_node(f) || subject_.is_of_holder(f);
    if (!f.is_ghost && subject_.is_of_node(f))
      if (const auto value = read_node(f, holder)) return *value;
    if (f.is_ghost ? subject_.is_written(f) && may_change(f, holder) : is_of_tree)
      refuse(fmt::format(
          "the invariant reads {} of an object that is neither a node below nor a bound",
          subject_.shown_name(f)));
    return logic_.content(f, holder);
  }

  /// Lowering marks each new object at once, as in `(var C x := (new C) in (begin (x $ f := true) x))`.
  [[nodiscard]] bool only_marks_new_objects(const Field& f) const {
    const syntax::Program& program = subject_.program;
    std::set<syntax::ExprId> others = subject_.code.parts;
    for (const syntax::ExprId e : subject_.code.parts) {
      const auto* let = std::get_if<syntax::Let>(&program[e].node);
      const auto* steps =
          let != nullptr ? std::get_if<syntax::Begin>(&program[let->body].node) : nullptr;
      if (steps == nullptr || steps->body.empty() ||
          !std::holds_alternative<syntax::New>(program[let->value].node))
        continue;
      const auto* mark = std::get_if<syntax::WriteField>(&program[steps->body[0]].node);
      if (mark != nullptr && !mark->of_class && mark->object == let->slot &&
          std::holds_alternative<syntax::Boolean>(program[mark->value].node))
        others.erase(steps->body[0]);
    }
    return !syntax::field_use(program, {others.begin(), others.end()}).writes.contains(id_of(f));
  }

  /// By its declared type, the object may be one in which the method writes the field. No field keeps a new node under another type.
  [[nodiscard]] bool may_change(const Field& f, const Expr& object) const {
    std::optional<syntax::Type> type;
    for (std::size_t k = 0; k < m_.keys.size(); ++k)
      if (is(object, m_.own[k]) ||
          std::ranges::any_of(m_.below, [&](const Measure& child) { return is(object, child[k]); }))
        type = m_.keys[k].type;
    if (type && !subject_.is_node(*type) && only_marks_new_objects(f)) return false;
    for (const Pass& pass : passes_.all)
      for (const Pass::Input& input : pass.inputs)
        if (is(object, input.variable)) type = input.type;
    return !type || std::ranges::any_of(subject_.changing_classes(), [&](syntax::ClassId of) {
      return syntax::is_subclass(subject_.program, of, type->of);
    });
  }

  /// Returns the key of the field, at the end of this path.
  std::size_t key_of(std::vector<std::size_t> links, const Field& f) {
    const auto link = subject_.link_number(f);
    if (link) links.push_back(*link);
    return m_.path(links, link ? nullptr : &f);
  }

  std::optional<Expr> read_node(const Field& f, const Expr& holder) {
    const auto link = subject_.link_number(f);
    if (pass_ && link && is(holder, m_.own[kSelf])) return m_.below[*link][kSelf];
    for (std::size_t k = 0; k < m_.keys.size(); ++k) {
      if (m_.keys[k].kind != Key::Kind::path || m_.keys[k].field != nullptr) continue;
      for (std::size_t side = 0; side <= m_.below.size(); ++side)
        if (const Measure& tree = side == 0 ? m_.own : m_.below[side - 1]; is(holder, tree[k])) {
          const std::size_t key = key_of(m_.keys[k].links, f);
          return tree[key];
        }
    }
    if (!pass_ || link) return std::nullopt;
    std::vector<Pass::Input>& inputs = passes_.all[*pass_].inputs;
    const auto bound = std::ranges::find_if(
        inputs, [&](const Pass::Input& i) { return i.field == nullptr && is(i.variable, holder); });
    if (bound == inputs.end()) return std::nullopt;
    const std::size_t parameter = bound->parameter;
    for (const Pass::Input& known : inputs)
      if (known.parameter == parameter && known.field == &f) return known.variable;
    return inputs.emplace_back(Pass::Input{logic_.fresh(f.type), f.type, parameter, &f}).variable;
  }

  PassLevel::Call call_on(RecursionId id, const Exprs& arguments, const Expr& guard) {
    const Recursion& recursion = logic_.plan.recursions[id];
    PassLevel::Call made{id, std::nullopt, guard, arguments, {}, logic_.yes};
    for (std::size_t link = 0; pass_ && link < m_.below.size(); ++link)
      if (is(arguments[recursion.root], m_.below[link][kSelf])) made.link = link;
    if (hooks.has_roots && !made.link && (pass_ || !is(arguments[recursion.root], m_.own[kSelf])))
      refuse(fmt::format("{} starts at another node than the root or a child",
                         subject_.task.names.method(recursion.method)));
    for (std::size_t i = 0; i < arguments.size(); ++i)
      if (is(passes_.all[id].arguments[i], logic_.self) && !is(arguments[i], logic_.self))
        refuse("the invariant calls a pass of another object");
    // A read may add an input.
    while (made.inputs.size() < passes_.all[id].inputs.size()) {
      const Pass::Input input = passes_.all[id].inputs[made.inputs.size()];
      const Expr& argument = arguments[input.parameter];
      made.inputs.push_back(input.field == nullptr
                                ? argument
                                : read_through(logic_, hooks.read, *input.field, argument));
    }
    return made;
  }

  /// Returns new constants, and notes their types.
  Exprs any_results(RecursionId id) {
    const Recursion& recursion = logic_.plan.recursions[id];
    Exprs results;
    for (const syntax::Type type : recursion.results) {
      results.push_back(logic_.fresh(type));
      level.choices.push_back(subject_.is_typed(results.back(), type));
    }
    if (recursion.loop)
      level.choices.emplace_back(results[0] >= 0 &&
                                 results[0] < logic_.number(std::ssize(recursion.loop->exits)));
    return results;
  }

  Exprs call(RecursionId id, const Exprs& arguments, const Expr& guard) {
    PassLevel::Call& made = level.calls.emplace_back(call_on(id, arguments, guard));
    const Pass& pass = passes_.all[id];
    if (calls_ == Calls::opaque) {
      const Exprs results = any_results(id);
      made.is_good = passes_.is_good(id, results[pass.verdict]);
      return results;
    }
    Rewriter there(logic_);
    there.put(m_.own, made.link ? m_.below[*made.link] : m_.own);
    for (std::size_t i = 0; i < made.inputs.size(); ++i)
      there.put(pass.inputs[i].variable, made.inputs[i]);
    if (!pass_) there.put(passes_.top, m_.own[kSelf]);
    made.is_good = there(logic_.both(m_.own[pass.passes], logic_.all(pass.guard)));
    Exprs results = there(pass.results);
    if (calls_ == Calls::good) return results;
    const Expr fails = pass.is_quiet ? logic_.yes : logic_.fresh(logic_.yes.get_sort());
    level.errors.emplace_back(Site{}, logic_.all({guard, logic_.negated(made.is_good), fails}));
    if (pass.is_quiet) return results;
    const Exprs bad = any_results(id);
    level.choices.push_back(
        logic_.either(fails, logic_.negated(passes_.is_good(id, bad[pass.verdict]))));
    for (std::size_t i = 0; i < results.size(); ++i)
      results[i] = logic_.choose(made.is_good, results[i], bad[i]);
    return results;
  }

  Passes& passes_;
  Measures& m_;
  Subject& subject_;
  Logic& logic_;
  std::optional<RecursionId> pass_;
  Calls calls_;
};

Passes::Passes(Measures& of) : measures(of), top(of.logic.fresh(of.logic.null.get_sort())) {
  Logic& logic = of.logic;
  const syntax::Program& program = logic.program;
  for (RecursionId id = 0; id < of.subject.passes; ++id) {
    const Recursion& recursion = logic.plan.recursions[id];
    Pass& pass = all.emplace_back();
    for (std::size_t i = 0; i < recursion.parameters.size(); ++i) {
      const syntax::Type type = recursion.parameters[i].type;
      const bool is_receiver = recursion.parameters[i].slot.index() == 0 &&
                               type.kind == syntax::Type::Kind::object && program.has_this() &&
                               syntax::is_subclass(program, program.entry_owner, type.of);
      if (i == recursion.root || is_receiver || type.kind == syntax::Type::Kind::null) {
        pass.arguments.push_back(i == recursion.root ? of.own[kSelf]
                                 : is_receiver       ? logic.self
                                                     : logic.null);
        continue;
      }
      pass.arguments.push_back(logic.fresh(type));
      pass.inputs.push_back({pass.arguments.back(), type, i});
    }
  }
}

PassLevel Passes::level(std::optional<RecursionId> pass, Calls calls) {
  Evaluation e(*this, pass, calls);
  if (pass)
    e.level.results = evaluated(measures.logic, e.hooks, *pass, all[*pass].arguments);
  else
    assume_invariants(measures.logic, e.hooks, measures.subject.arguments);
  return std::move(e.level);
}

PassLevel Passes::on_null(RecursionId pass) {
  Evaluation e(*this, pass, Calls::opaque);
  e.hooks.has_roots = false;
  Exprs arguments = all[pass].arguments;
  arguments[measures.logic.plan.recursions[pass].root] = measures.logic.end;
  e.level.results = evaluated(measures.logic, e.hooks, pass, arguments);
  return std::move(e.level);
}

std::vector<PassLevel::Call> Passes::all_calls(RecursionId pass) {
  Evaluation e(*this, pass, Calls::good);
  e.hooks.has_roots = false;
  e.hooks.is_object = [&, is_key = e.hooks.is_object](const Expr& r) {
    return is(r, measures.own[kSelf]) || is_key(r);
  };
  evaluated(measures.logic, e.hooks, pass, all[pass].arguments);
  return std::move(e.level.calls);
}

Expr Passes::is_good(RecursionId pass, const Expr& verdict) const {
  const Logic& logic = measures.logic;
  if (all[pass].is_quiet) return logic.yes;
  if (all[pass].bad) return logic.negated(logic.same(verdict, *all[pass].bad));
  const bool is_number = verdict.is_int() && !logic.plan.recursions[pass].loop;
  return is_number ? logic.at_most(*all[pass].good, verdict) : logic.same(verdict, *all[pass].good);
}

Expr Passes::has_no_error(const PassLevel& level) const {
  Exprs parts;
  for (const auto& [site, guard] : level.errors) parts.push_back(measures.logic.negated(guard));
  return measures.logic.all(parts);
}

Expr Passes::returns_good(std::optional<RecursionId> pass, const PassLevel& level) const {
  return measures.logic.both(
      has_no_error(level),
      pass ? is_good(*pass, level.results[all[*pass].verdict]) : measures.logic.yes);
}

Expr Passes::is_all_good(std::optional<RecursionId> pass, const PassLevel& level) const {
  Exprs parts{returns_good(pass, level)};
  for (const PassLevel::Call& call : level.calls)
    parts.push_back(measures.logic.implies(call.guard, call.is_good));
  return measures.logic.all(parts);
}

Exprs Passes::inputs_of(RecursionId pass) const {
  Exprs variables;
  for (const Pass::Input& input : all[pass].inputs) variables.push_back(input.variable);
  variables.push_back(top);
  return variables;
}

Expr Passes::is_level() const {
  const Measures& m = measures;
  const Logic& logic = m.logic;
  Exprs facts{logic.negated(m.is_null(m.own)), m.is_typed(m.own, Measures::Part::root),
              logic.negated(logic.is_end(top))};
  for (const Measure& child : m.below)
    facts.insert(facts.end(), {m.is_typed(child, Measures::Part::all), child[kSelf] != m.own[kSelf],
                               child[kSelf] != top});
  for (const Pass& pass : all)
    for (const Pass::Input& input : pass.inputs)
      facts.push_back(m.subject.is_typed(input.variable, input.type));
  return logic.all(facts);
}

}  // namespace heapsum::unfold::trees
