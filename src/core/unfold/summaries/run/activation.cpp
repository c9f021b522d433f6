// SPDX-License-Identifier: Apache-2.0
#include "summaries/run/activation.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "summaries/heap/frame.hpp"

namespace heapsum::unfold::trees {

using semantics::OutcomeKind;

System clauses_of_method(const Measures& m, Outline& outline, Overflow overflow,
                         const Claims* claims) {
  for (;;) {
    System system;
    Activation::Shared shared{m, outline, system, overflow, claims};
    const auto has_cursor = [](const auto& one) { return one.second.cursor.has_value(); };
    if (std::ranges::any_of(outline.signatures, has_cursor)) system.holes.emplace(m);
    try {
      Path::explore(m.subject, system.clauses,
                    [&](Path& path) { Activation(shared, path).run_entry(); });
      for (std::size_t i = 0; i < shared.called.size(); ++i)
        Path::explore(m.subject, system.clauses, [&](Path& path) {
          Activation(shared, path).run_recursion(shared.called[i]);
        });
      return system;
    } catch (const Restart&) {
      outline.predicates.clear();
    }
  }
}

Activation::Activation(Shared& shared, Path& path)
    : shared_(shared),
      m_(shared.measures),
      subject_(m_.subject),
      logic_(m_.logic),
      recursions_(logic_.plan.recursions),
      path_(path),
      forest_(m_, path,
              {[this](const Expr& node) { raise(node, Role::node); },
               [this](const Expr& node) { raise(node, Role::tree); },
               [this](RecursionId loop) { give_cursor(loop); }}) {
  hooks_.read = [this](const Field& f, const Expr& holder) { return read(f, holder); };
  hooks_.fail = [this](const Site& site, const Expr& guard) { fail(site, guard); };
  hooks_.call = [this](RecursionId id, const Exprs& arguments, const Expr& guard) {
    Exprs unused;
    for (const syntax::Type type : recursions_[id].results)
      unused.push_back(logic_.default_of(type));
    if (!path_.decide(guard)) return unused;
    path_.at = start_of(subject_.program, recursions_[id]);
    shared_.system.has_recursion |= !recursions_[id].loop;
    return signature_of(id).is_loop ? enter_loop(id, arguments) : call(id, arguments);
  };
  if (shared.overflow == Overflow::excluded)
    hooks_.may_wrap = [this](syntax::ExprId at, const Expr& overflows) {
      path_.at = at;
      path_.fail_if(overflows, kOverflow);
      return false;
    };
  hooks_.has_roots = false;
  hooks_.effects = this;
  for (const Subject::Own& own : subject_.own) own_.push_back(own.at_entry);
}

void Activation::run_entry() {
  whole_.emplace(m_, shared_.system.holes, path_, forest_);
  if (shared_.claims != nullptr)
    path_.define(m_.are_same(whole_->at_entry(), shared_.claims->at_entry));
  const Expr result = evaluated(logic_, hooks_, subject_.method, subject_.arguments);
  path_.at.reset();
  if (subject_.keeps)
    claim_on_return(require_invariant("the invariant may not hold afterwards"), result);
}

Measure Activation::require_invariant(const std::string& what) {
  const Forest::Tree tree = whole_->folded();
  Rewriter now(logic_);
  now.put(m_.own, tree.measure);
  for (std::size_t i = 0; i < own_.size(); ++i) now.put(subject_.own[i].at_entry, own_[i]);
  path_.require(logic_.both(tree.is_valid, now(logic_.all(m_.root_tests))), what);
  return tree.measure;
}

/// `assert valid()` within the method is an obligation.
std::optional<Expr> Activation::instead_of(syntax::MethodId m, const Exprs& arguments,
                                           const Expr& guard) {
  const syntax::Program& program = subject_.program;
  if (!whole_ || !logic_.plan.invariants.contains(m) || m == subject_.method ||
      arguments.size() != 1 || !is(arguments[0], logic_.self) ||
      syntax::implementation(program, program.entry_owner, m) != m)
    return std::nullopt;
  path_.at = program[m].body;
  if (path_.decide(guard))
    require_invariant("the invariant may not hold where the method calls it");
  return logic_.yes;
}

Expr Activation::entered(const Expr& node) {
  const Expr leaf = path_.chosen(node);
  return whole_ ? whole_->entered(leaf) : leaf;
}

Expr Activation::read(const Field& f, const Expr& holder) {
  if (subject_.is_holder(holder)) {
    if (&f == subject_.root && whole_) return whole_->root();
    const auto own = subject_.own_number(f);
    return own ? own_[*own] : forest_.unknown(f.type);
  }
  if (f.is_ghost) {
    // A ghost field has its default on the input, and no cell keeps track of it.
    const Expr is_changed =
        subject_.is_written(f) ? logic_.is_of(holder, subject_.changing_classes()) : logic_.no;
    const Expr is_made = forest_.cell_at(holder) != nullptr
                             ? logic_.yes
                             : logic_.either(is_changed, subject_.is_box(holder));
    return logic_.choose(is_made, forest_.unknown(f.type), logic_.default_of(f.type));
  }
  if (subject_.is_of_node(f)) {
    const Expr value = forest_.read(f, whole_ ? whole_->opened(holder) : holder);
    return whole_ ? whole_->named(value) : value;
  }
  if (subject_.is_of_holder(f) || subject_.framed.contains(&f)) return forest_.unknown(f.type);
  const Expr value = logic_.content(f, holder);
  path_.define(subject_.is_typed(value, f.type));
  return value;
}

Expr Activation::stored(const Expr& value, syntax::Type type) {
  if (type.kind != syntax::Type::Kind::object) return value;
  const Expr leaf = path_.chosen(value);
  if (subject_.is_node(type)) return whole_ ? whole_->named(leaf) : leaf;
  const Field* holding = logic_.boxed_in(leaf);
  if (holding == nullptr || subject_.is_key(type)) {
    path_.require(subject_.is_typed(leaf, type), subject_.is_key(type)
                                                     ? "a key may be no element"
                                                     : "a node may be kept under another type");
    return leaf;
  }
  const Expr box = path_.fresh(leaf);
  // After an overflow, the number does not fit the box.
  path_.assume(logic_.all({box != logic_.null, logic_.tag_of(box) == logic_.tag_of(leaf),
                           logic_.content(*holding, box) == leaf.arg(0)}));
  return box;
}

void Activation::write_own(const Field& f, const Expr& value) {
  if (&f == logic_.field_of(logic_.end)) refuse("the method replaces the sentinel", path_.at);
  if (&f != subject_.root) {
    if (const auto own = subject_.own_number(f)) own_[*own] = stored(value, f.type);
    return;
  }
  if (!whole_) refuse("a recursion replaces the root", path_.at);
  whole_->set_root(entered(value));
  forest_.forget({});
}

void Activation::write(const syntax::WriteField& e, const Expr& holder, const Expr& value,
                       const Expr& guard) {
  if (!path_.decide(guard)) return;
  path_.at = e.value;
  has_written_ = true;
  const syntax::Program& program = subject_.program;
  const Expr object = path_.chosen(holder);
  if (subject_.is_holder(object))
    return write_own(logic_.field(e.of_class ? *program.statics : program.entry_owner, e.slot),
                     value);
  if (is(object, logic_.null)) return;
  if (const Field& any = logic_.field(syntax::field_of(program, e)); is_framed(m_, any)) {
    // The paths so far may have taken the field for constant.
    if (!subject_.is_of_node(any) && subject_.framed.insert(&any).second) throw Restart{};
    stored(value, any.type);
    return;
  }
  if (!syntax::is_subclass(program, subject_.node, e.declared_in))
    refuse(fmt::format("the method writes {} of an object that is neither a node nor the receiver",
                       e.field),
           e.value);
  const Field& f = logic_.field(subject_.node, e.slot);
  const bool is_measured = subject_.link_number(f) || m_.find({}, &f);
  const Expr node = is_measured ? entered(object) : object;
  // An object of another class may have inherited the same field.
  if (!is_measured && forest_.cell_at(whole_ ? whole_->named(node) : node) == nullptr &&
      !parameters_.contains(node) && !(whole_ && whole_->is_above(whole_->named(node))))
    path_.fail_if(logic_.yes,
                  fmt::format("{} may be written in an object that is not a node of the tree",
                              subject_.shown_name(f)));
  if (whole_ && whole_->has_context() && is_measured && forest_.cell_at(node) != nullptr &&
      !forest_.is_owned(node))
    return path_.fail_if(
        logic_.yes,
        "a node that a search has found is written, and may lie above the cursor of a loop");
  forest_.write(f, node, subject_.link_number(f) ? entered(value) : stored(value, f.type));
}

std::optional<Expr> Activation::allocated(syntax::ClassId of) {
  return of == subject_.node ? std::optional(forest_.allocate()) : std::nullopt;
}

/// Owned cells are disjoint from each other and from the context. That is a value and no fact, since a failure may break it.
Expr Activation::same(const Expr& a, const Expr& b) {
  for (const auto& [x, y] : {std::pair(a, b), std::pair(b, a)})
    if (kind_of(x) == Z3_OP_ITE)
      return logic_.choose(x.arg(0), same(x.arg(1), y), same(x.arg(2), y));
  const Expr x = whole_ ? whole_->named(a) : a, y = whole_ ? whole_->named(b) : b;
  const auto is_apart = [&](const Expr& cell, const Expr& other) {
    return forest_.is_owned(cell) &&
           (forest_.is_owned(other) || (whole_ && whole_->is_above(other)));
  };
  if (is(x, y) || !(is_apart(x, y) || is_apart(y, x))) return logic_.same(x, y);
  return logic_.both(logic_.same(x, logic_.end), logic_.same(y, logic_.end));
}

void Activation::fail(const Site& site, const Expr& guard) {
  if (site.kind == OutcomeKind::excluded) return path_.suppose(logic_.negated(guard));
  path_.at = site.where;
  const auto refusal = subject_.task.refusals.find(site.where);
  if (refusal == subject_.task.refusals.end() ||
      site.kind != (std::holds_alternative<syntax::Throw>(subject_.program[site.where].node)
                        ? OutcomeKind::exception
                        : OutcomeKind::null_dereference) ||
      (!whole_ && refusal->second == Refusal::on_empty_input))
    return path_.fail_if(guard, site.kind == OutcomeKind::unsupported
                                    ? "code that is not supported may run"
                                    : "the method may fail");
  if (!path_.decide(guard)) return;
  if (refusal->second == Refusal::on_empty_input)
    path_.require(logic_.same(whole_->at_entry()[kSelf], logic_.end),
                  "the method may throw on a tree that is not empty");
  if (subject_.keeps && whole_)
    claim_unchanged(require_invariant("the invariant may not hold after the throw"));
  if (subject_.keeps && !whole_)
    path_.fail_if(logic_.truth(has_written_), "a recursion may throw after a write");
  claim_on_throw();
  Path::end();
}

}  // namespace heapsum::unfold::trees
