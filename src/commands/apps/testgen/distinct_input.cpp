// SPDX-License-Identifier: Apache-2.0
#include "distinct_input.hpp"

#include <algorithm>
#include <set>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/guard/trace/oracle.hpp>
#include <heapsum/java/view.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/semantics/expansion.hpp>
#include <heapsum/semantics/numbers.hpp>
#include <heapsum/solver/chain.hpp>

namespace heapsum::testgen {

namespace {

/// Adds conjuncts to a path, each only if the path admits it.
class Separation {
 public:
  Separation(const task::Task& task, task::Desk& desk, semantics::Config path)
      : task_(task), program_(task.program()), desk_(desk), c_(std::move(path)) {
    if (java_of(task.target)) java_.emplace(program_, *java_of(task.target));
  }

  std::optional<semantics::InputHeap> input(Distinct wanted) && {
    const bool has_objects = wanted == Distinct::objects_and_integers;
    if (c_.is_deferred()) {
      if (has_objects) separate_terms(*desk_.solver().traces());
      auto shape = semantics::deferred::first_shape(desk_.machine(), c_);
      if (!shape) return {};
      c_ = *std::move(shape);
    } else if (has_objects && task_.settings.mode.policy == semantics::PolicyName::summary) {
      separate_choices();
    }
    separate_numbers();
    return desk_.input_of(c_);
  }

 private:
  /// A test can build an object of the class whatever its fields hold.
  [[nodiscard]] bool is_plain(syntax::ClassId of) const {
    const syntax::Class& c = program_[of];
    if (syntax::is_array(program_, of) || c.is_stream || c.built_in || c.is_made()) return false;
    if (!java_) return true;
    if (java_->is_result_list(of)) return false;
    const lower::JavaNames& names = *java_of(task_.target);
    const auto is_own = [&](syntax::ClassId above) {
      const auto at = names.classes.find(program_[above].name);
      if (at == names.classes.end()) return above != of;
      return above == of ? !classfile::is_of_the_runtime(at->second) &&
                               !names.lambda_classes.contains(at->second)
                         : at->second != java::kEnum;
    };
    return is_own(of) && std::ranges::all_of(c.is_a, is_own);
  }

  /// A path that does not use a reference has not matched its type arguments with those of the class. It keeps its null.
  [[nodiscard]] bool may_break_type_arguments(syntax::ClassId of) const {
    return java_ && std::ranges::any_of(program_[of].is_a, [&](syntax::ClassId above) {
             const auto& names = java_of(task_.target)->classes;
             const auto at = names.find(program_[above].name);
             return above != of && at != names.end() && at->second != classfile::kObject;
           });
  }

  void separate_terms(guard::TraceOracle& oracle) {
    using Form = guard::Term::Form;
    guard::TraceView& view = oracle.view();
    view.follow(c_.trace);
    oracle.set_reporting(true);
    for (guard::TermId t = 0; t < view.term_count() && !task_.budget().is_expired(); ++t) {
      if ((view.terms[t].form != Form::read && view.terms[t].form != Form::parameter) ||
          oracle.representative(c_.trace, t) != t)
        continue;
      const auto kinds = view.signature.kinds[oracle.kinds(c_.trace, t)];
      const auto first = std::ranges::find_if(kinds, &guard::Kind::is_input);
      if (first == kinds.end()) continue;
      const syntax::ClassId of(first->of);
      const guard::Fact is_fresh{guard::Fact::Form::is, t, t},
          is_null{guard::Fact::Form::same, t, guard::kNullTerm};
      const auto admits = [&](const guard::Fact& fact) {
        return oracle.admits(c_.trace, {&fact, 1}) == guard::Answer::sat;
      };
      if (!is_plain(of) || (may_break_type_arguments(of) && admits(is_null))) continue;
      if (admits(is_fresh)) view.append(c_.trace, is_fresh);
    }
    oracle.set_reporting(false);
  }

  /// The new object of a reference is the youngest of its targets.
  void separate_choices() {
    for (std::size_t n = 0; n < c_.inputs.references.size(); ++n) {
      const semantics::InputReference& r = c_.inputs.references[n];
      const auto youngest = std::ranges::max_element(
          *r.targets, {}, [](semantics::Location l) { return l.is_input() ? l.index() + 1 : 0; });
      if (!youngest->is_input() || !is_plain(c_.heap.classes(*youngest)[0])) continue;
      const auto prefer_target = [&](auto target) {
        prefer(
            desk_.terms().picks(r.choice, static_cast<std::uint32_t>(target - r.targets->begin())));
      };
      const auto null = std::ranges::find_if(*r.targets, &semantics::Location::is_null);
      if (null != r.targets->end() && may_break_type_arguments(c_.heap.classes(*youngest)[0]))
        prefer_target(null);
      prefer_target(youngest);
    }
  }

  /// Returns the type of a parameter, an element or a plain object's field.
  [[nodiscard]] std::optional<guard::NumberType> type_of(const semantics::InputSymbol& s) const {
    if (s.holder.is_null()) return s.type;
    if (!s.holder.is_input()) return {};
    const syntax::ClassId of = c_.heap.classes(s.holder)[0];
    const bool is_free = syntax::is_array(program_, of)
                             ? s.field != syntax::kLength
                             : is_plain(of) && s.field.index() < program_[of].fields.size();
    if (!is_free) return {};
    const syntax::Field& field = syntax::field(program_, of, s.field);
    const syntax::Type type = field.type.resolved;
    if (field.is_ghost || type.is_reference() || type.kind == syntax::Type::Kind::boolean)
      return {};
    return semantics::number_type(type.kind);
  }

  /// 0 and 1 hide a wrong sum or product.
  void separate_numbers() {
    constexpr std::int64_t kLargest = 13;
    guard::Terms& terms = desk_.terms();
    std::int64_t next = 2;
    for (std::size_t n = 0; n < c_.inputs.ints.size() && next <= kLargest; ++n)
      if (const auto type = type_of(c_.inputs.ints[n]);
          type == guard::NumberType::int32 || type == guard::NumberType::int64)
        prefer(terms.equal(terms.symbol(guard::NumberSymbol(n), *type),
                           guard::literal_of(*type, next++)));
  }

  /// After a query that was too much work, further ones mostly are too.
  void prefer(guard::Formula f) {
    constexpr unsigned kEffort = 20;
    if (is_hard_) return;
    const solver::Limits limits{kEffort, task_.settings.budget.until(task_.deadline)};
    if (!solver_) solver_ = solver::make_chain(desk_.terms(), {.limits = limits});
    const guard::Verdict verdict = solver_->ask(c_.path, f);
    if (verdict.answer == guard::Answer::sat) c_.path = c_.path.with(f, verdict.model);
    is_hard_ = verdict.answer == guard::Answer::unknown;
  }

  const task::Task& task_;
  const syntax::Program& program_;
  task::Desk& desk_;
  semantics::Config c_;
  std::optional<java::JavaView> java_{};
  std::unique_ptr<solver::Solver> solver_{};
  bool is_hard_ = false;
};

/// Returns a number that grows by one with each further reference to an object.
std::ptrdiff_t sharing_in(const semantics::InputHeap& heap) {
  const auto references = [](const std::vector<semantics::InputValue>& values) {
    return std::ranges::count_if(values, [](const semantics::InputValue& v) {
      return std::holds_alternative<semantics::ObjectIndex>(v);
    });
  };
  std::ptrdiff_t all = references(heap.arguments);
  for (const semantics::InputHeap::Object& o : heap.objects) all += references(o.fields) - 1;
  return all;
}

/// Compares the final heaps of two tests of one path. Objects correspond if the same access path leads to them.
class FinalHeaps {
 public:
  FinalHeaps(const syntax::Program& program, const Test& a, const Test& b) : a_(a), b_(b) {
    for (std::size_t n = 0; n < semantics::given_inputs(program); ++n)
      pair({semantics::ObjectIndex(n), semantics::ObjectIndex(n)});
    for (std::size_t n = 0; n < a.input.arguments.size(); ++n)
      pair({a.input.arguments[n], b.input.arguments[n]});
    for (std::size_t n = 0; n < objects_.size();)
      for (const Values& field : fields(objects_[n++], a.input, b.input)) pair(field);
  }

  /// Each field keeps its value in both tests, or ends with corresponding values.
  bool agree() && {
    const std::size_t inputs = objects_.size();
    for (std::size_t n = 0; n < objects_.size(); ++n) {
      const auto before =
          n < inputs ? fields(objects_[n], a_.input, b_.input) : std::vector<Values>();
      const auto after = fields(objects_[n], a_.ran.after, b_.ran.after);
      for (std::size_t f = 0; f < after.size(); ++f)
        if ((f >= before.size() || before[f] != after[f]) && !correspond(after[f])) return false;
    }
    return true;
  }

 private:
  using Values = std::pair<semantics::InputValue, semantics::InputValue>;
  using Objects = std::pair<std::size_t, std::size_t>;

  static std::optional<Objects> objects_of(const Values& v) {
    const auto* a = std::get_if<semantics::ObjectIndex>(&v.first);
    const auto* b = std::get_if<semantics::ObjectIndex>(&v.second);
    if (a == nullptr || b == nullptr) return {};
    return Objects{a->index(), b->index()};
  }

  static std::vector<Values> fields(Objects of, const semantics::InputHeap& a,
                                    const semantics::InputHeap& b) {
    const auto &first = a.objects[of.first].fields, &second = b.objects[of.second].fields;
    std::vector<Values> all;
    for (std::size_t f = 0; f < std::min(first.size(), second.size()); ++f)
      all.emplace_back(first[f], second[f]);
    return all;
  }

  /// An object of the first input may be null in the second.
  void pair(const Values& v) {
    if (!std::holds_alternative<semantics::ObjectIndex>(v.first) || !paired_.insert(v).second)
      return;
    if (const auto both = objects_of(v)) objects_.push_back(*both);
  }

  bool correspond(const Values& v) {
    const auto both = objects_of(v);
    if (both && both->first >= a_.input.objects.size() && both->second >= b_.input.objects.size())
      pair(v);
    return paired_.contains(v) || (!both && v.first == v.second);
  }

  const Test &a_, &b_;
  std::set<Values> paired_{};
  std::vector<Objects> objects_{};  // those of the inputs come first
};

}  // namespace

std::optional<semantics::InputHeap> distinct_input(const task::Task& task, task::Desk& desk,
                                                   semantics::Config path, Distinct wanted) {
  // The path condition does not have an invariant that is searched for.
  if (task.searched_for || task.input || path.is_unsure() || task.budget().is_expired()) return {};
  return Separation(task, desk, std::move(path)).input(wanted);
}

bool deserves_aliased_test(const syntax::Program& program, const Test& aliased,
                           const Test& distinct) {
  return sharing_in(aliased.input) > sharing_in(distinct.input) &&
         !FinalHeaps(program, distinct, aliased).agree();
}

}  // namespace heapsum::testgen
