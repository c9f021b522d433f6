// SPDX-License-Identifier: Apache-2.0
#include "footprint.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>

namespace heapsum::check {

using syntax::ClassId;
using syntax::FieldOf;
using syntax::kElements;
using Writers = syntax::Roles::Writers;

namespace {

/// So many layers stand for any number of them.
constexpr std::int8_t kAnyLayers = 8;

std::int8_t moved_by(std::int8_t depth, int layers) {
  return depth == kAnyLayers
             ? depth
             : static_cast<std::int8_t>(std::clamp<int>(depth + layers, -1, kAnyLayers));
}

}  // namespace

/// Notes the site of each object in which an invariant reads a field.
class Footprint::Reader final : ValueFlow {
 public:
  Reader(const programs::Target& target, Footprint& footprint)
      : ValueFlow(target, footprint.roles), footprint_(footprint) {}

  Reads reads() && {
    for (const syntax::MethodId invariant : footprint_.invariants) try {
        const syntax::Method& declared = program_[invariant];
        std::vector<AbstractObjects> operands(1);
        if (declared.kind != syntax::Method::Kind::of_class)
          operands[0] = at({kElements, 0}, {syntax::Type::Kind::object, declared.owner});
        for (const syntax::Parameter& p : declared.parameters)
          operands.push_back(at({kElements, 0}, p.type.resolved));
        for (const syntax::MethodId m : overriding(invariant)) run(m, operands);
      } catch (const GaveUp& why) {
        footprint_.unread = why.at;
        if (why.body) footprint_.missing.insert(*why.body);
      }
    return std::move(reads_);
  }

 private:
  [[nodiscard]] std::set<syntax::MethodId> overriding(syntax::MethodId m) const {
    std::set all{m};
    for (std::size_t c = 0; program_[m].overridden && c < program_.classes.size(); ++c)
      if (program_.classes[c].kind == syntax::Class::Kind::concrete &&
          is_subclass(program_, ClassId(c), program_[m].owner))
        all.insert(syntax::implementation(program_, ClassId(c), m));
    return all;
  }

  AbstractObjects at(const Site& site, syntax::Type type) {
    if (!std::ranges::contains(sites_, site)) sites_.push_back(site);
    const auto number =
        static_cast<std::uint32_t>(std::ranges::find(sites_, site) - sites_.begin());
    return typed({AbstractObject::Kind::part, number}, type);
  }

  AbstractObjects loaded(const AbstractObject& holder, const FieldOf& f,
                         syntax::Type type) override {
    if (holder.kind != AbstractObject::Kind::part) return typed(holder, type);
    const Site site = sites_[holder.number];
    reads_.emplace(site, f);
    if (!footprint_.is_of_library(f)) return at({f, 0}, type);
    return at({site.first, moved_by(site.second, footprint_.layers_of(f))}, type);
  }

  AbstractObjects loaded_static(const FieldOf& f, syntax::Type type) override {
    reads_.emplace(Site{f, -1}, f);
    return at({f, 0}, type);
  }

  void stored(syntax::ExprId, const AbstractObject*, const FieldOf&,
              const AbstractObjects&) override {}
  void given_away(syntax::ExprId, const AbstractObjects&) override {}

  Footprint& footprint_;
  std::vector<Site> sites_;
  Reads reads_;
};

Footprint::Footprint(const programs::Target& target, const syntax::Roles& of_target,
                     ClassId checked, std::vector<syntax::MethodId> methods,
                     const std::set<FieldOf>& held, OthersKeepRule others_keep_rule)
    : program(target.program),
      roles(of_target),
      of(checked),
      invariants(std::move(methods)),
      others_keep_rule_(std::move(others_keep_rule)) {
  Reads reads = Reader(target, *this).reads();
  for (const FieldOf& f : held) add_held(f, reads);
  for (const auto& [site, f] : reads)
    if (can_change(f)) changing_.insert(f);
  const std::set<FieldOf> read(std::from_range, reads | std::views::values);
  std::erase_if(reads, [&](const auto& one) { return one.second.first == program.statics; });
  std::map<FieldOf, std::vector<Site>> sites;
  for (const auto& [site, f] : reads) sites[f].push_back(site);
  for (const auto& [f, where] : sites)
    if (where.size() == 1 && where[0].first.first == program.statics && !is_of_library(f))
      of_one_static_.insert(f);
  do {
    add_changing(reads);
    add_open(reads);
  } while (add_compared(read));
  for (const FieldOf& f : roles.visible)
    if (behind_user_field(f).open >= 0 &&
        (f.first == program.statics || is_subclass(program, of, f.first)))
      exposed = f;
  for (const auto& [f, depths] : depths_)
    if (f.first == program.statics && depths.changing >= 0)
      sentinels.push_back(syntax::field(program, f).type.resolved.of);
  std::erase_if(sentinels, [&](ClassId c) {
    return is_container(c) || std::ranges::none_of(depths_, [&](const auto& link) {
             return link.first != kElements && link.first.first != program.statics &&
                    link.second.changing >= 0 &&
                    (link.second.changing > 0 ||
                     is_subclass(program, c, syntax::field(program, link.first).type.resolved.of));
           });
  });
  for (const syntax::ExprId assertion : program.keeping.assertions) add_operands(assertion);
}

bool Footprint::can_change(const FieldOf& f) const {
  return f == kElements || (roles.writers.contains(f) && roles.writers.at(f) != Writers::nobody);
}

void Footprint::add_held(const FieldOf& held, Reads& reads) {
  const syntax::Type type = syntax::field(program, held).type.resolved;
  const bool is_array =
      type.kind == syntax::Type::Kind::object && syntax::is_array(program, type.of);
  Reads more;
  for (const auto& [site, f] : reads)
    if (is_array && f == held)
      more.emplace(Site{held, 0}, kElements);
    else if (!is_array && !is_of_library(f) &&
             (is_subclass(program, f.first, held.first) ||
              is_subclass(program, held.first, f.first)))
      more.emplace(site, held);
  for (const auto& read : more) is_widened_ |= reads.insert(read).second && can_change(read.second);
}

bool Footprint::has_parts() const {
  return std::ranges::any_of(depths_, [](const auto& site) {
    return site.first != kElements && site.second.changing >= 0;
  });
}

bool Footprint::is_of_library(const FieldOf& f) const {
  return f == kElements || syntax::is_array(program, f.first) || roles.library.contains(f.first);
}

/// An element lies one layer deeper than its collection. A table of the JDK's own nodes is no layer, so it undoes that.
std::int8_t Footprint::layers_of(const FieldOf& of_library) const {
  if (of_library == kElements) return 1;
  const syntax::Type type = syntax::field(program, of_library).type.resolved;
  if (type.kind != syntax::Type::Kind::object) return 0;
  if (!syntax::is_array(program, type.of)) return roles.element_types.contains(type.of) ? 1 : 0;
  const syntax::Type element = syntax::element_type(program, type.of);
  return element.is_reference() && !roles.element_types.contains(element.of) ? -1 : 0;
}

Depths Footprint::behind_user_field(const FieldOf& f) const {
  const auto known = depths_.find(f);
  return known == depths_.end() ? Depths{} : known->second;
}

Depths Footprint::behind(Depths holder, const FieldOf& f) const {
  if (!is_of_library(f)) return behind_user_field(f);
  const auto below = [&](std::int8_t depth) {
    return depth < 0 ? depth : moved_by(depth, -layers_of(f));
  };
  return {below(holder.read), below(holder.changing), below(holder.open)};
}

bool Footprint::matters(const FieldOf& f) const {
  return is_changing(f) || (!is_of_library(f) && behind_user_field(f).changing >= 0);
}

/// The layer of an immutable collection itself cannot change.
void Footprint::add_changing(const Reads& reads) {
  for (bool has_grown = true; std::exchange(has_grown, false);)
    for (const auto& [site, f] : reads) {
      Depths& depths = depths_[site.first];
      const std::int8_t layer = std::max<std::int8_t>(site.second, 0);
      depths.read = std::max(depths.read, layer);
      if (!matters(f) || (roles.frozen.contains(site.first) && layer == 0)) continue;
      has_grown |= layer > depths.changing;
      depths.changing = std::max(depths.changing, layer);
      if (!is_of_library(f)) unfixed_.insert(f.first);
    }
}

void Footprint::add_open(const Reads& reads) {
  for (const FieldOf& f : reads | std::views::values)
    if (matters(f) && !is_of_library(f) &&
        (is_changing(f) ? roles.writers.at(f) == Writers::callers
                        : roles.unchecked.contains(f.first)))
      open_.insert(f.first);
  for (const auto& [site, f] : reads)
    if (const FieldOf& holder = site.first;
        is_of_library(f) && matters(f) && roles.visible.contains(holder) &&
        !roles.frozen.contains(holder) && holder.first != program.statics &&
        !is_subclass(program, of, holder.first))
      open_.insert(holder.first);
  for (const auto& [site, f] : reads) {
    const std::int8_t layer = std::max<std::int8_t>(site.second, 0);
    if (!matters(f) || (roles.frozen.contains(site.first) && layer == 0)) continue;
    const bool is_own =
        site == Site{kElements, 0} && f != kElements && is_subclass(program, of, f.first);
    // An abstract class of the JDK has no mutator that works without the subclass.
    if (is_own && (open_.contains(f.first) ||
                   (is_of_library(f) && program[f.first].kind == syntax::Class::Kind::concrete)))
      inherited = f;
    if (is_of_library(f) || open_.contains(f.first) ||
        (!is_own && is_subclass(program, of, f.first)))
      depths_[site.first].open = std::max(depths_[site.first].open, layer);
  }
}

/// The invariant may only compare a reference with its nodes, as it does with a parent, a tail or a sentinel. That leads to a part
/// too. An owner does not. Returns whether a field is new.
bool Footprint::add_compared(const std::set<FieldOf>& read) {
  const auto type_of = [&](const FieldOf& f) { return syntax::field(program, f).type.resolved; };
  bool has_grown = false;
  for (const FieldOf& f : read) {
    if (is_of_library(f) || behind_user_field(f).changing >= 0 ||
        type_of(f).kind != syntax::Type::Kind::object)
      continue;
    const ClassId type = type_of(f).of;
    if (is_container(type) || roles.element_types.contains(type) ||
        (f.first != program.statics && is_subclass(program, of, type)))
      continue;
    const auto link = std::ranges::find_if(depths_, [&](const auto& site) {
      return site.first != kElements && site.second.changing == 0 &&
             (is_subclass(program, type, type_of(site.first).of) ||
              is_subclass(program, type_of(site.first).of, type));
    });
    if (link == depths_.end()) continue;
    depths_[f] = link->second;
    has_grown = true;
  }
  return has_grown;
}

void Footprint::add_operands(syntax::ExprId assertion) {
  const syntax::Invoke& call = syntax::invariant_call(program, assertion);
  const syntax::Method& called = program[call.target];
  if (syntax::implied_by(called) == syntax::Implied::sentinel)
    of_sentinel_.merge(
        syntax::field_use(program, syntax::subexpressions(program, called.body)).reads);
  if (std::ranges::none_of(invariants, [&](syntax::MethodId m) {
        return program[m].selector == called.selector &&
               is_subclass(program, called.owner, program[m].owner);
      }))
    return;
  for (const syntax::ExprId object : call.of_class ? call.arguments : std::vector{call.object}) {
    Operand found{};
    for (const syntax::ExprId e : syntax::subexpressions(program, object) | std::views::reverse) {
      if (const auto* variable = std::get_if<syntax::Variable>(&program[e].node))
        found.slot = variable->slot;
      if (const auto outer = syntax::field_read_by(program, e)) found.path.push_back(*outer);
    }
    if (found.slot.index() > program[program.entry].parameters.size())
      asserts_result = true;
    else if (program[object].type.is_reference() && !std::ranges::contains(operands, found))
      operands.push_back(std::move(found));
  }
}

bool Footprint::has_any(ClassId c, const std::set<ClassId>& declaring) const {
  return std::ranges::any_of(declaring, [&](ClassId one) { return is_subclass(program, c, one); });
}

bool Footprint::is_confined(const FieldOf& f) const {
  return !exposed &&
         (is_of_library(f) || (open_.contains(f.first) && !is_subclass(program, of, f.first))) &&
         (!others_keep_rule_ || others_keep_rule_(of));
}

bool Footprint::is_container(ClassId c) const {
  return syntax::is_array(program, c) ||
         (!roles.values.contains(c) && std::ranges::any_of(program[c].is_a, [&](ClassId above) {
           const syntax::Class& library = program[above];
           return roles.library.contains(above) &&
                  std::ranges::any_of(
                      std::views::iota(library.inherited, library.fields.size()),
                      [&](std::size_t slot) {
                        return roles.writers.contains({above, syntax::FieldSlot(slot)});
                      });
         }));
}

bool Footprint::is_fixed(ClassId c) const { return !is_container(c) && !has_any(c, unfixed_); }

bool Footprint::is_open(ClassId c) const {
  return is_container(c) || has_any(c, open_) || (is_checked(c) && !is_fixed(c));
}

bool Footprint::is_sentinel(ClassId c) const {
  return std::ranges::any_of(sentinels,
                             [&](ClassId type) { return is_subclass(program, c, type); });
}

bool may_make(const syntax::Program& program, syntax::MethodId method, ClassId of) {
  return std::ranges::any_of(syntax::CallGraph(program).code(program[method].body),
                             [&](syntax::ExprId e) {
                               const auto* made = std::get_if<syntax::New>(&program[e].node);
                               return made != nullptr && is_subclass(program, made->of, of);
                             });
}

std::vector<Footprint> footprints_of(const programs::Target& target, const syntax::Roles& roles,
                                     const std::set<FieldOf>& held,
                                     const OthersKeepRule& others_keep_rule) {
  const syntax::Program& program = target.program;
  std::map<ClassId, std::vector<syntax::MethodId>> by_class;
  for (const syntax::MethodId m : syntax::invariant_methods(program)) {
    const std::vector<syntax::Parameter>& parameters = program[m].parameters;
    const auto about = std::ranges::find(parameters, syntax::Type::Kind::object,
                                         [](const auto& p) { return p.type.resolved.kind; });
    by_class[about == parameters.end() ? program[m].owner : about->type.resolved.of].push_back(m);
  }
  std::vector<Footprint> all;
  all.reserve(by_class.size());
  for (auto& [of, invariants] : by_class)
    all.emplace_back(target, roles, of, std::move(invariants), held, others_keep_rule);
  return all;
}

}  // namespace heapsum::check
