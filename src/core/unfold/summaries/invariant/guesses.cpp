// SPDX-License-Identifier: Apache-2.0
// Guesses what each pass of the invariant does on a whole tree. induction.cpp checks all of it.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include <heapsum/semantics/numbers.hpp>

#include "invariant/operators.hpp"
#include "summaries/invariant/passes.hpp"

namespace heapsum::unfold::trees {
namespace {

using Calls = Passes::Calls;

class Guesser {
 public:
  explicit Guesser(Passes& passes)
      : passes_(passes),
        m_(passes.measures),
        subject_(m_.subject),
        logic_(m_.logic),
        offsets_(passes.all.size()),
        result_keys_(passes.all.size()) {}

  void run() {
    // A level finds the paths and the inputs that it reads, and a second one those that its calls read.
    for (int round = 0; round < 2; ++round) {
      passes_.level(std::nullopt, Calls::opaque);
      for_each_pass([&](RecursionId id) { passes_.level(id, Calls::opaque); });
    }
    for_each_pass([&](RecursionId id) { guess_results(id); });
    for_each_pass([&](RecursionId id) { guess_marker(id); });
    for_each_pass([&](RecursionId id) { guess_quietness(id); });
    for_each_pass([&](RecursionId id) { guess_offset(id); });
    std::vector<Exprs> guards;
    for_each_pass([&](RecursionId id) { guards.push_back(guard_of(id)); });
    for_each_pass([&](RecursionId id) {
      std::ranges::copy(guards[id], std::back_inserter(passes_.all[id].guard));
    });
    if (!m_.order) order_by_results();
    for_each_pass([&](RecursionId id) { define(id); });
  }

 private:
  /// A pass that counts on its way down tests one term of its arguments at null. A tree then accepts one value of that term.
  struct Offset {
    Expr term;
    std::size_t input, key;
  };

  template <typename Action>
  void for_each_pass(const Action& action) {
    for (RecursionId id = 0; id < passes_.all.size(); ++id) action(id);
  }
  [[nodiscard]] const Recursion& recursion(RecursionId id) const {
    return logic_.plan.recursions[id];
  }
  [[nodiscard]] std::string name_of(RecursionId id) const {
    return subject_.task.names.method(recursion(id).method);
  }
  [[nodiscard]] Expr minus(const Expr& a, const Expr& b, syntax::Type type) const {
    return is(b, logic_.number(0))
               ? a
               : applied(logic_, guard::NumberKind::subtract, width_of(type), {a, b});
  }
  [[nodiscard]] Expr at_zero(RecursionId id, const Expr& e) const {
    Rewriter rewrite(logic_);
    for (const Pass::Input& input : passes_.all[id].inputs)
      if (input.variable.is_int()) rewrite.put(input.variable, logic_.number(0));
    return rewrite(e).simplify();
  }

  /// Returns the first result of null, or else that of a leaf.
  std::optional<Expr> usual_result(RecursionId id) {
    const PassLevel null = passes_.on_null(id);
    if (!is(passes_.has_no_error(null), logic_.no) && null.results[0].is_numeral())
      return null.results[0];
    if (null.results[0].is_bool())
      return logic_.truth(!is(null.results[0], logic_.no) ||
                          is(passes_.has_no_error(null), logic_.no));
    Rewriter leaf(logic_);
    for (const Measure& child : m_.below) leaf.put(child, m_.of_null);
    for (const Leaf& one : logic_.leaves(leaf(passes_.level(id, Calls::opaque).results[0])))
      if (one.value.is_numeral() && recursion(id).loop) return one.value;
    return std::nullopt;
  }

  /// A loop with one exit may keep its verdict in a flag. Returns that result, and the value with which the flag starts.
  std::optional<std::pair<std::size_t, Expr>> flag_of(RecursionId id) {
    const Recursion& r = recursion(id);
    if (!r.loop || r.loop->exits.size() != 1) return std::nullopt;
    for (const PassLevel::Call& call : passes_.level(std::nullopt, Calls::opaque).calls)
      for (std::size_t i = 0; call.pass == id && i < r.parameters.size(); ++i) {
        const auto output =
            std::ranges::find(r.loop->outputs, r.parameters[i].slot, &Variable::slot);
        if (output != r.loop->outputs.end() &&
            (call.arguments[i].is_true() || call.arguments[i].is_false()))
          return {
              {static_cast<std::size_t>(output - r.loop->outputs.begin()) + 1, call.arguments[i]}};
      }
    return std::nullopt;
  }

  /// A result is a key of its own, which adds to the result of null if that depends on the arguments.
  void guess_results(RecursionId id) {
    Pass& pass = passes_.all[id];
    const Recursion& r = recursion(id);
    const Expr usual = usual_result(id).value_or(logic_.number(0));
    const bool is_number = r.results[0].is_number() && !r.loop;
    pass.good = is_number && usual.get_numeral_int64() > 0 ? logic_.number(0) : usual;
    if (const auto flag = flag_of(id)) std::tie(pass.verdict, pass.good) = *flag;
    pass.passes = m_.add({.kind = Key::Kind::passes}, logic_.yes);
    const Exprs of_null = passes_.on_null(id).results;
    for (std::size_t i = 0; i < r.results.size(); ++i) {
      if (r.results[i].is_reference())
        refuse(fmt::format("{} yields an object", name_of(id)), start_of(logic_.program, r));
      if ((i == 0 || i == pass.verdict) && !is_number) {
        pass.results.push_back(i == 0 ? usual : *pass.good);
        continue;
      }
      const bool is_literal = variables_of(logic_, of_null[i]).empty();
      const std::size_t k = m_.add({.kind = Key::Kind::result,
                                    .name = name_of(id),
                                    .slot = slot_of_result(r, i),
                                    .type = r.results[i]},
                                   is_literal ? of_null[i] : logic_.default_of(r.results[i]));
      const bool adds = !is_literal && of_null[i].is_int();
      result_keys_[id].push_back({i, k, adds ? of_null[i] : logic_.number(0)});
      pass.results.push_back(adds ? applied(logic_, guard::NumberKind::add, width_of(r.results[i]),
                                            {of_null[i], m_.own[k]})
                                  : m_.own[k]);
    }
  }

  /// True if the pass and the invariant are good only where their calls of the pass are.
  bool hands_up_failure(RecursionId id) {
    return std::ranges::all_of(
        std::array{std::optional(id), std::optional<RecursionId>()}, [&](const auto& caller) {
          const PassLevel level = passes_.level(caller, Calls::opaque);
          const Expr is_good =
              logic_.both(passes_.returns_good(caller, level), logic_.all(level.choices));
          return std::ranges::all_of(level.calls, [&](const PassLevel::Call& call) {
            return call.pass != id ||
                   subject_.proves(logic_.implies(call.guard, call.is_good), is_good);
          });
        });
  }

  // UNFOLD trees/marker                                        ours
  //   from   a pass p that returns a number, and has the literal c among its results
  //   to     the guess: a call of p is good unless it returns c
  //   also   p and the invariant hand c up from each call, and do not hand up every number below the good ones
  void guess_marker(RecursionId id) {
    Pass& pass = passes_.all[id];
    if (recursion(id).loop || !recursion(id).results[0].is_number()) return;
    const Expr of_null = passes_.on_null(id).results[0];
    std::vector<Leaf> markers = logic_.leaves(passes_.level(id, Calls::opaque).results[0]);
    std::erase_if(markers,
                  [&](const Leaf& c) { return !c.value.is_numeral() || is(c.value, of_null); });
    pass.is_quiet = false;
    if (markers.empty() || hands_up_failure(id)) return;
    for (const Leaf& marker : markers) {
      pass.bad = marker.value;
      if (hands_up_failure(id)) return;
    }
    pass.bad.reset();
  }

  /// A pass is quiet if none of its literal results is bad.
  void guess_quietness(RecursionId id) {
    Pass& pass = passes_.all[id];
    pass.is_quiet = false;
    for (const PassLevel& level : {passes_.on_null(id), passes_.level(id, Calls::good)})
      for (const Leaf& leaf : logic_.leaves(level.results[pass.verdict]))
        if ((leaf.value.is_numeral() || leaf.value.is_bool()) &&
            !subject_.proves(passes_.is_good(id, leaf.value),
                             logic_.both(leaf.when, passes_.has_no_error(level))))
          return;
    pass.is_quiet = true;
  }

  /// The value that a node accepts is that of its first child, less the shift on the way there.
  void guess_offset(RecursionId id) {
    Pass& pass = passes_.all[id];
    const Exprs tests = atoms_of(passes_.returns_good(id, passes_.on_null(id)));
    if (tests.size() != 1 || kind_of(tests[0]) != Z3_OP_EQ || !tests[0].arg(0).is_int()) return;
    std::vector<PassLevel::Call> calls = passes_.all_calls(id);
    std::erase_if(calls,
                  [&](const PassLevel::Call& call) { return call.pass != id || !call.link; });
    std::size_t i = 0;
    while (!calls.empty() && i < pass.inputs.size() &&
           (is(calls[0].inputs[i], pass.inputs[i].variable) ||
            !mentions(logic_, tests[0], {pass.inputs[i].variable})))
      ++i;
    if (calls.empty() || i == pass.inputs.size()) return;
    const Pass::Input input = pass.inputs[i];
    const auto shift = [&](const Expr& term, const PassLevel::Call& call) {
      Exprs actual = call.inputs;
      actual.push_back(passes_.top);
      return at_zero(id, replaced(logic_, term, passes_.inputs_of(id), actual) - term);
    };
    // The sign is free. A measure that grows towards the root may equal another one.
    Expr term = minus(tests[0].arg(0), tests[0].arg(1), input.type);
    if (!subject_.proves(shift(term, calls[0]) <= 0))
      term = minus(tests[0].arg(1), tests[0].arg(0), input.type);
    const std::size_t k = m_.add(
        {.kind = Key::Kind::result,
         .name = name_of(id),
         .slot = slot_of(recursion(id).method, recursion(id).parameters[input.parameter].slot),
         .type = input.type},
        logic_.number(0));
    std::optional<Expr> accepted;
    for (const PassLevel::Call& call : calls) {
      if (call.link != calls[0].link) continue;
      const Expr here = minus(m_.below[*call.link][k], shift(term, call), input.type);
      accepted = accepted ? logic_.choose(at_zero(id, call.guard), here, *accepted) : here;
    }
    m_.definitions[k] = *accepted;
    pass.guard.push_back(logic_.same(term, m_.own[k]));
    offsets_[id] = Offset{term, i, k};
  }

  void order_by(std::size_t field, const Expr& rank) {
    const Expr beyond = logic_.context().int_val("18446744073709551616");
    const Slot slot = m_.keys[field].slot;
    const std::size_t least =
        m_.add({.kind = Key::Kind::least, .name = "min", .slot = slot}, beyond);
    const std::size_t greatest =
        m_.add({.kind = Key::Kind::greatest, .name = "max", .slot = slot}, (-beyond).simplify());
    Expr low = rank, high = rank;
    for (const Measure& child : m_.below) {
      low = logic_.choose(child[least] < low, child[least], low);
      high = logic_.choose(child[greatest] > high, child[greatest], high);
    }
    m_.definitions[least] = low;
    m_.definitions[greatest] = high;
    m_.order = Measures::Order{field, rank, least, greatest};
  }

  /// Returns the key of the one field of the root that the number depends on.
  [[nodiscard]] std::optional<std::size_t> field_behind(const Expr& number) const {
    const Exprs variables = variables_of(logic_, number);
    for (std::size_t k = kSelf + 1; variables.size() == 1 && k < m_.keys.size(); ++k)
      if (m_.keys[k].is_of_root() && is(m_.own[k], variables[0]) && number.is_int() &&
          (is(number, variables[0]) || logic_.field_of(number) != nullptr))
        return k;
    return std::nullopt;
  }

  /// Without bounds, a pass may return the least or the greatest key.
  void order_by_results() {
    for_each_pass([&](RecursionId id) {
      for (const Expr& result : passes_.level(id, Calls::good).results)
        for (const Leaf& leaf : logic_.leaves(result))
          if (const auto field = field_behind(leaf.value); field && !m_.order)
            order_by(*field, leaf.value);
    });
  }

  /// A bound that is handed down meets each rank below, so the least or the greatest one decides.
  Expr for_all_ranks(const Expr& test, const Exprs& handed) {
    for (const Expr& atom : atoms_of(test))
      for (unsigned side = 0; kind_of(atom) == Z3_OP_LE && side < 2; ++side) {
        const Expr rank = atom.arg(side);
        const auto field = field_behind(rank);
        if (!field || !mentions(logic_, atom.arg(1 - side), handed)) continue;
        if (!m_.order) order_by(*field, rank);
        if (!is(rank, m_.order->rank)) continue;
        const Expr least = m_.own[m_.order->least], greatest = m_.own[m_.order->greatest];
        const Expr low = replaced(logic_, test, {rank}, {least}),
                   high = replaced(logic_, test, {rank}, {greatest});
        return subject_.proves(high, logic_.both(low, least <= greatest)) ? low : high;
      }
    return test;
  }

  /// `compare(key, bound) <= 0` tests `<` and `==` apart. As two inequalities, they give one clause.
  Expr by_order(const Expr& formula, const Exprs& handed) const {
    Rewriter rewrite(logic_);
    for (const Expr& atom : atoms_of(formula))
      if (kind_of(atom) == Z3_OP_EQ && atom.arg(0).is_int() && mentions(logic_, atom, handed))
        rewrite.put(atom, atom.arg(0) <= atom.arg(1) && atom.arg(1) <= atom.arg(0));
    return rewrite(formula);
  }

  /// Returns the tests of a level that relate its inputs to its root.
  Exprs guard_of(RecursionId id) {
    const PassLevel level = passes_.level(id, Calls::good);
    const Pass& pass = passes_.all[id];
    const Exprs inputs = passes_.inputs_of(id);
    Exprs handed, guard;
    for (const PassLevel::Call& call : level.calls)
      for (std::size_t i = 0; call.pass == id && i < call.inputs.size(); ++i)
        if (is(call.inputs[i], pass.inputs[i].variable)) handed.push_back(call.inputs[i]);
    const Scope scope(subject_.facts);
    subject_.facts.add(passes_.is_level());
    for (const Expr& test :
         clauses_of(subject_, by_order(passes_.returns_good(id, level), handed))) {
      if (!mentions(logic_, test, inputs) ||
          (offsets_[id] && mentions(logic_, test, {pass.inputs[offsets_[id]->input].variable})))
        continue;
      if (const auto of_root = m_.lifted(for_all_ranks(test, handed), Measures::Paths::added))
        guard.push_back(*of_root);
      Exprs rest = literals_of(test);
      std::erase_if(rest, [&](const Expr& literal) { return mentions(logic_, literal, inputs); });
      if (rest.size() > 1) m_.other_tests.push_back(logic_.any(rest));
    }
    return guard;
  }

  /// Returns the values that may accept all that any other value does.
  Exprs candidates(const Expr& variable, syntax::Type type) const {
    Exprs all{logic_.default_of(type)};
    if (variable.is_bool()) all.push_back(logic_.yes);
    if (logic_.has_end() && subject_.is_node(type)) all.push_back(logic_.end);
    if (variable.is_int()) {
      const guard::IntRange range = guard::range_of(semantics::number_type(type.kind));
      all = {logic_.number(range.least), logic_.number(range.greatest)};
    }
    for (std::size_t k = 0; k < m_.keys.size(); ++k)
      if (m_.keys[k].is_of_root() && z3::eq(m_.own[k].get_sort(), variable.get_sort()))
        all.push_back(m_.own[k]);
    return all;
  }

  /// Leaves out the bad literals, so that a root which fails one test still has a height.
  [[nodiscard]] Expr if_good(RecursionId id, const Expr& result) const {
    if (kind_of(result) != Z3_OP_ITE || !is(unwrapped(result), result)) return result;
    const Expr a = if_good(id, result.arg(1)), b = if_good(id, result.arg(2));
    const auto is_bad = [&](const Expr& e) { return is(passes_.is_good(id, e), logic_.no); };
    return is_bad(a) ? b : is_bad(b) ? a : logic_.choose(result.arg(0), a, b);
  }

  /// Defines the keys of a pass by one level, on the arguments that accept most.
  void define(RecursionId id) {
    const PassLevel level = passes_.level(id, Calls::good);
    const Pass& pass = passes_.all[id];
    Exprs terms{passes_.is_all_good(id, level)};
    for (const ResultKey& r : result_keys_[id]) {
      const Expr result = r.number == 0 ? if_good(id, level.results[0]) : level.results[r.number];
      terms.push_back(is(r.base, logic_.number(0))
                          ? result
                          : at_zero(id, minus(result, r.base, m_.keys[r.key].type)));
    }
    const auto put = [&](const Expr& variable, const Expr& value) {
      for (Expr& term : terms) term = replaced(logic_, term, {variable}, {value});
    };
    if (const auto& offset = offsets_[id]) {
      const Pass::Input& input = pass.inputs[offset->input];
      const Expr start = at_zero(id, offset->term);
      const bool rises = (at_zero(id, replaced(logic_, offset->term, {input.variable},
                                               {logic_.number(1)})) > start)
                             .simplify()
                             .is_true();
      const Expr& accepted = m_.definitions[offset->key];
      put(input.variable,
          rises ? minus(accepted, start, input.type) : minus(start, accepted, input.type));
      for (const Expr& other : variables_of(logic_, offset->term)) put(other, logic_.number(0));
    }
    const Scope scope(subject_.facts);
    subject_.facts.add(passes_.is_level());
    const Exprs inputs = passes_.inputs_of(id);
    const auto widen = [&](std::size_t i) {
      const Exprs values =
          candidates(inputs[i], i < pass.inputs.size() ? pass.inputs[i].type : subject_.root->type);
      const auto widest = std::ranges::find_if(values, [&](const Expr& value) {
        return !mentions(logic_, terms[0], {inputs[i]}) ||
               subject_.proves(replaced(logic_, terms[0], {inputs[i]}, {value}), terms[0]);
      });
      if (widest != values.end()) put(inputs[i], *widest);
      return widest != values.end();
    };
    // No key is the widest bound, but the key of a node no longer matters once that node is null.
    std::vector<std::size_t> later;
    for (std::size_t i = inputs.size(); i-- > 0;)
      if (!widen(i)) later.push_back(i);
    if (!std::ranges::all_of(later, widen))
      refuse(fmt::format("an argument of {} is not a bound, a flag or a parent", name_of(id)),
             start_of(logic_.program, recursion(id)));
    m_.definitions[pass.passes] = terms[0];
    for (std::size_t i = 0; i < result_keys_[id].size(); ++i)
      m_.definitions[result_keys_[id][i].key] = terms[i + 1];
  }

  struct ResultKey {
    std::size_t number, key;
    Expr base;
  };

  Passes& passes_;
  Measures& m_;
  Subject& subject_;
  Logic& logic_;
  std::vector<std::optional<Offset>> offsets_;
  std::vector<std::vector<ResultKey>> result_keys_;
};

}  // namespace

void guess_passes(Passes& passes) { Guesser(passes).run(); }

}  // namespace heapsum::unfold::trees
