// SPDX-License-Identifier: Apache-2.0
#include "other_objects.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include <heapsum/lower/origin.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/descent.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>

#include "owners.hpp"

namespace heapsum::check {
namespace {

class OtherObjects {
 public:
  OtherObjects(const report::FrontEnd& source, const KeptClass& kept)
      : source_(source),
        program_(source.program()),
        invariants_(syntax::invariant_methods(program_)),
        of_(kept.of),
        read_(kept.read),
        descent_(syntax::descent_of(program_, {kept.invariant}, {})),
        sentinels_(sentinels_of(program_, kept.invariant)),
        values_(program_.exprs.size()) {
    for (const auto& [holder, slot] : descent_.links)
      if (const syntax::Field& f = syntax::field(program_, holder, slot);
          syntax::is_subclass(program_, holder, of_) || syntax::is_subclass(program_, of_, holder))
        if (may_be_one(f.type.resolved)) links_.insert(f.name);
    owners_ = owners_of(program_, kept.invariant, of_, links_);
    for (const syntax::ExprId e : syntax::reached_code(program_, program_[kept.invariant].body))
      if (const auto* read = std::get_if<syntax::ReadField>(&program_[e].node);
          read != nullptr && read->of_class && read_.contains(read->field))
        statics_.insert(read->slot);
    enter(kept.invariant);
  }

  bool may_break(bool has_failure) && {
    while (std::exchange(has_grown_, false) && !may_break_)
      for (auto& [id, method] : methods_)
        for (const syntax::ExprId e : method.code | std::views::reverse) follow(e, id);
    handed_out_ |= value(program_[program_.entry].body) &
                   (kInnerOfNew | (asserts_result_ ? 0 : kNew | kLinked));
    const Origins unasserted =
        kNew | kInnerOfNew | (writes_link_ ? kLinked : 0) | (has_failure ? kUnfinished : 0);
    return may_break_ || (writes_given_ && !treats_all_alike_) || (handed_out_ & unasserted) != 0;
  }

 private:
  /// What a reference may be. Without any of these it is null, or a new object of another class.
  using Origins = unsigned;
  static constexpr Origins kNew = 1;         // of the class
  static constexpr Origins kInnerOfNew = 2;  // its outer object is such a one
  static constexpr Origins kUnfinished = 4;  // the entry is its constructor, and may throw
  static constexpr Origins kLinked = 8;      // of the class, and asserted only while it is linked
  static constexpr Origins kUnknown = 16;    // an input that is no part of an asserted object
  static constexpr Origins kFree = 32;       // such a one whose owner is null
  static constexpr Origins kOther = 64;      // an input of the class that is not asserted
  static constexpr Origins kPartOfOther = 128;
  static constexpr Origins kOwn = 256;     // an asserted input, or a part of one
  static constexpr Origins kPart = 512;    // such a part
  static constexpr Origins kWhole = 1024;  // such an input, which may be a node of another
  static constexpr Origins kGiven =
      2048;  // an unasserted argument, a user's static, or what they lead to
  static constexpr Origins kInGiven =
      4096;  // such a one holds it in a field that the invariant reads
  static constexpr const char* kElements = "[]";

  struct Reached {
    std::vector<syntax::ExprId> code;
    std::vector<Origins> locals;
    std::map<std::pair<syntax::LocalSlot, Owner>, std::set<syntax::ExprId>> tested{};
  };

  void enter(syntax::MethodId invariant) {
    std::set<std::string> asserted;
    for (const syntax::ExprId at : program_.keeping.assertions)
      if (program_[syntax::invariant_call(program_, at).target].selector ==
          program_[invariant].selector)
        for (const syntax::ExprId e : syntax::subexpressions(program_, at))
          if (const auto* variable = std::get_if<syntax::Variable>(&program_[e].node))
            asserted.insert(variable->name);
    asserts_result_ = asserted.contains(syntax::kResultOfEntry);
    const syntax::Method& entry = program_[program_.entry];
    std::vector<Origins>& locals = reach(program_.entry).locals;
    for (std::size_t slot = 0; slot <= entry.parameters.size(); ++slot)
      locals[slot] = asserted.contains(slot == 0 ? "this" : entry.parameters[slot - 1].name)
                         ? kOwn | kWhole
                         : kUnknown | kOther | (slot > 0 ? kGiven : 0);
    treats_all_alike_ = std::ranges::any_of(locals, [](Origins o) { return (o & kOwn) != 0; });
  }

  Reached& reach(syntax::MethodId m) {
    const auto [at, is_new] = methods_.try_emplace(m);
    if (is_new) {
      at->second = {syntax::subexpressions(program_, program_[m].body),
                    std::vector<Origins>(std::max<std::size_t>(program_[m].locals,
                                                               program_[m].parameters.size() + 1))};
      for (std::size_t i = 1; i <= program_[m].parameters.size() && !owners_.fields.empty(); ++i)
        for (const Owner owner : {Owner::is_this, Owner::this_or_null})
          at->second.tested[{syntax::LocalSlot(i), owner}] =
              behind_test_of_owner(program_, m, syntax::LocalSlot(i), owners_, owner);
      has_grown_ = true;
    }
    return at->second;
  }

  [[nodiscard]] bool may_be_one(syntax::Type type) const {
    return type.kind == syntax::Type::Kind::object &&
           (type.of == program_.object || syntax::is_subclass(program_, type.of, of_) ||
            syntax::is_subclass(program_, of_, type.of) ||
            program_[type.of].kind == syntax::Class::Kind::interface);
  }

  [[nodiscard]] bool is_outer(syntax::ClassId holder, syntax::FieldSlot slot) const {
    return syntax::has_slot(program_, holder, slot) &&
           source_.declared_name(program_[holder], syntax::field(program_, holder, slot))
               .starts_with("this$");
  }

  void add(Origins& to, Origins more) {
    has_grown_ |= (more & ~to) != 0;
    to |= more;
  }

  [[nodiscard]] Origins value(syntax::ExprId e) const { return values_[e.index()]; }

  void follow(syntax::ExprId e, syntax::MethodId in) {
    const syntax::Expr& expr = program_[e];
    current_ = e;
    const Origins found =
        std::visit([&](const auto& node) { return step(node, expr, in); }, expr.node);
    if (expr.type.is_reference())
      add(values_[e.index()],
          may_be_one(expr.type) ? found : found & ~(kNew | kUnfinished | kLinked | kOther));
  }

  Origins& local(syntax::MethodId in, syntax::LocalSlot slot) {
    return methods_.at(in).locals.at(slot.index());
  }

  /// Returns what the variable holds at the current expression.
  Origins held(syntax::MethodId in, syntax::LocalSlot slot) {
    treats_all_alike_ &=
        (local(in, slot) & kOwn) == 0 || program_[in].role == syntax::Method::Role::wrapper;
    const auto& tested = methods_.at(in).tested;
    const auto has = [&](Owner owner) {
      const auto at = tested.find({slot, owner});
      return at != tested.end() && at->second.contains(current_);
    };
    if (!has(Owner::this_or_null) || (local(in, syntax::LocalSlot(0U)) & kOther) != 0)
      return local(in, slot);
    return (local(in, slot) & ~(kUnknown | kWhole | kGiven | kInGiven)) |
           (has(Owner::is_this) ? kOwn | kPart : kFree);
  }

  template <typename Node>
  Origins step(const Node&, const syntax::Expr& e, syntax::MethodId) {
    Origins all = 0;
    for (const syntax::ExprId child : syntax::children(e.node)) all |= value(child);
    return all;
  }

  Origins step(const syntax::Begin& e, const syntax::Expr&, syntax::MethodId) {
    return e.body.empty() ? 0 : value(e.body.back());
  }

  Origins step(const syntax::Variable& e, const syntax::Expr&, syntax::MethodId in) {
    return e.slot.index() < methods_.at(in).locals.size() ? held(in, e.slot) : 0;
  }

  Origins step(const syntax::Let& e, const syntax::Expr&, syntax::MethodId in) {
    add(local(in, e.slot), value(e.value));
    return value(e.body);
  }

  Origins step(const syntax::Assign& e, const syntax::Expr&, syntax::MethodId in) {
    add(local(in, e.slot), value(e.value));
    return value(e.value);
  }

  /// A wrapper allocates the object of a constructor that is the entry.
  Origins step(const syntax::New& e, const syntax::Expr&, syntax::MethodId in) {
    if (program_[in].role == syntax::Method::Role::wrapper) return kUnfinished;
    return (syntax::is_subclass(program_, e.of, of_) ? kNew : 0) | inner_[e.of];
  }

  Origins step(const syntax::ReadField& e, const syntax::Expr& whole, syntax::MethodId in) {
    const syntax::Type holder = program_[e.object].type;
    if (e.of_class || holder.kind != syntax::Type::Kind::object) {
      // All objects share a static table. A sentinel has an implied invariant instead, and the JDK keeps its own caches.
      if (!e.of_class || !source_.is_users(current_) || sentinels_.contains(e.slot))
        return kUnknown | kOther;
      const bool is_shared =
          statics_.contains(e.slot) && whole.type.kind == syntax::Type::Kind::object;
      return kUnknown | kOther | kGiven | (is_shared ? kPartOfOther : 0);
    }
    if (is_outer(holder.of, e.slot)) {
      // A node that knows its owner may have moved from the object that built it.
      const Origins strange = kUnknown | kFree | (owners_.fields.empty() ? 0 : kPart);
      return fields_[e.field] | ((value(e.object) & kOwn) != 0 ? kOwn | kWhole : 0) |
             ((value(e.object) & strange) != 0 ? kUnknown | kOther : 0);
    }
    const bool is_covered = links_.contains(e.field) && may_be_one(whole.type);
    return loaded(e.field, value(e.object), is_covered, in);
  }

  Origins step(const syntax::ReadElement& e, const syntax::Expr&, syntax::MethodId in) {
    return loaded(kElements, value(e.array), false, in);
  }

  Origins step(const syntax::WriteField& e, const syntax::Expr&, syntax::MethodId in) {
    const syntax::ClassId owner = program_[in].owner;
    if (!e.of_class && e.variable == "this" && is_outer(owner, e.slot)) {
      add(fields_[e.field], value(e.value));
      hand_out(value(e.value) & kUnfinished);
      for (const syntax::ClassId inner : program_[owner].concrete)
        add(inner_[inner], (value(e.value) & (kNew | kInnerOfNew)) != 0 ? kInnerOfNew : 0);
      return value(e.value);
    }
    if (e.of_class) {
      may_break_ |= statics_.contains(e.slot) && source_.is_users(current_) &&
                    !program_[in].is_library && program_[in].role != syntax::Method::Role::wrapper;
      hand_out(value(e.value));
      return value(e.value);
    }
    // The invariant covers the nodes that it follows, and an inner object that it reads is part of a structure.
    const bool is_link = links_.contains(e.field);
    writes_link_ |= is_link;
    const Origins what = value(e.value) & ~(read_.contains(e.field) ? kInnerOfNew : 0);
    const Origins holder = held(in, e.object);
    return stored(e.field, may_be_read(e, program_[in]) ? holder : 0, what,
                  is_link ? kNew | kLinked : 0, in);
  }

  Origins step(const syntax::WriteElement& e, const syntax::Expr&, syntax::MethodId in) {
    return stored(kElements, held(in, e.array), value(e.value), 0, in);
  }

  static Origins step(const syntax::CallByContract&, const syntax::Expr&, syntax::MethodId) {
    return kUnknown | kOther;
  }

  Origins step(const syntax::Throw& e, const syntax::Expr&, syntax::MethodId) {
    hand_out(value(e.value));
    return 0;
  }

  Origins step(const syntax::Invoke& e, const syntax::Expr&, syntax::MethodId in) {
    if (const syntax::ExprId same = without_facts(program_, current_); same != current_)
      return value(same);
    if (is_skipped(e.target, in)) return 0;
    const syntax::Method& declared = program_[e.target];
    Origins result = 0;
    // A callback or an object of a library may keep its arguments.
    if (declared.kind == syntax::Method::Kind::abstract || (declared.is_library && !e.of_class))
      for (const syntax::ExprId argument : e.arguments) hand_out(value(argument));
    for (const syntax::MethodId m : syntax::targets_of(program_, e)) {
      std::vector<Origins>& locals = reach(m).locals;
      if (!e.of_class) add(locals[0], value(e.object));
      for (std::size_t i = 0; i < e.arguments.size(); ++i)
        add(locals.at(i + 1), value(e.arguments[i]));
      result |= value(program_[m].body);
    }
    return result;
  }

  /// The assumptions, the assertions and the initializers of classes are not the method's work.
  [[nodiscard]] bool is_skipped(syntax::MethodId callee, syntax::MethodId in) const {
    if (program_[in].role == syntax::Method::Role::wrapper &&
        (std::ranges::count(invariants_, callee) > 0 || syntax::implied_by(program_[callee])))
      return true;
    // Such a method of a library sets up static state, as the one for earlier calls does.
    const syntax::Method& m = program_[callee];
    if (m.is_library && m.kind == syntax::Method::Kind::of_class && m.parameters.empty() &&
        !m.result.resolved.is_reference())
      return true;
    return program_.is_from_class_files() &&
           lower::role_by_name(program_[callee].name) == lower::MethodRole::initialiser;
  }

  /// A library passes objects as `Object`, and knows no field of the class.
  [[nodiscard]] bool is_of_other(Origins holder, syntax::MethodId in) const {
    return (holder & (program_[in].is_library ? kPartOfOther : kPartOfOther | kOther)) != 0;
  }

  /// A caller's array or collection is no node, although the invariant reads others of its kind.
  [[nodiscard]] bool is_field_of_node(const std::string& field) const {
    return field != kElements && read_.contains(field) && source_.is_users(current_);
  }

  /// Returns false if the write goes to a parameter of a class in which the invariant does not read that field.
  [[nodiscard]] bool may_be_read(const syntax::WriteField& e, const syntax::Method& in) const {
    const std::size_t slot = e.object.index();
    return slot == 0 || slot > in.parameters.size() ||
           std::ranges::any_of(descent_.reads, [&](const syntax::FieldOf& f) {
             return f.second == e.slot &&
                    syntax::is_subclass(program_, in.parameters[slot - 1].type.resolved.of,
                                        f.first);
           });
  }

  Origins loaded(const std::string& field, Origins holder, bool is_link, syntax::MethodId in) {
    // A new object holds only what the method has stored.
    if ((holder & (kOwn | kUnknown | kFree | kOther)) == 0) return fields_[field];
    const bool is_own = read_.contains(field) && (holder & (kUnknown | kFree | kOther)) == 0;
    const bool is_in_node = (holder & kGiven) != 0 && is_field_of_node(field);
    return fields_[field] | (holder & (kGiven | kInGiven)) | (is_in_node ? kInGiven : 0) |
           (is_own ? kOwn | kPart : kUnknown) | (is_own && is_link ? kLinked : kOther) |
           (is_of_other(holder, in) ? kPartOfOther : 0);
  }

  /// A node among the arguments may be part of another object. Where nodes know their owner, so may each that the invariant
  /// has not reached, each with two owners, and an asserted object that is itself a node.
  Origins stored(const std::string& field, Origins holder, Origins what, Origins covered,
                 syntax::MethodId in) {
    writes_given_ |= ((holder & kGiven) != 0 && is_field_of_node(field)) ||
                     ((holder & kInGiven) != 0 && read_.contains(field));
    const Origins shared = (owners_.fields.empty() ? 0 : kUnknown) |
                           (owners_.are_shared ? kPart | kFree : 0) |
                           (owners_.of_class_too.contains(field) ? kWhole : 0);
    may_break_ |= read_.contains(field) && (is_of_other(holder, in) || (holder & shared) != 0);
    hand_out(what & ~covered);
    add(fields_[field], what);
    return what;
  }

  void hand_out(Origins what) { handed_out_ |= what; }

  const report::FrontEnd& source_;
  const syntax::Program& program_;
  const std::vector<syntax::MethodId> invariants_;
  syntax::ClassId of_;
  const std::set<std::string>& read_;
  const syntax::Descent descent_;
  const std::set<syntax::FieldSlot> sentinels_;
  Owners owners_;
  std::set<syntax::FieldSlot> statics_;  // that the invariant reads
  std::set<std::string> links_;  // along which the invariant reaches further objects of the class
  std::map<syntax::MethodId, Reached> methods_;
  std::vector<Origins> values_;  // by expression
  std::map<std::string, Origins> fields_;
  std::map<syntax::ClassId, Origins> inner_;
  syntax::ExprId current_{};
  Origins handed_out_ = 0;
  bool has_grown_ = false, may_break_ = false, writes_link_ = false, asserts_result_ = false;
  bool writes_given_ = false;
  /// The method ignores the asserted inputs, so their assertions stand for each object that holds a given node.
  bool treats_all_alike_ = false;
};

}  // namespace

bool may_break_other_objects(const report::FrontEnd& source, const KeptClass& kept,
                             bool has_failure) {
  return OtherObjects(source, kept).may_break(has_failure);
}

}  // namespace heapsum::check
