// SPDX-License-Identifier: Apache-2.0
#include "statics.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/strong_components.hpp>
#include <range/v3/range/conversion.hpp>
#include <range/v3/view/filter.hpp>
#include <range/v3/view/transform.hpp>

#include <heapsum/classfile/signatures.hpp>

#include "fields/field_facts.hpp"

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

constexpr std::size_t kLongestPath = 4;

std::string shown(const Path& path) {
  std::string all = classfile::java_name(path[0].owner);
  for (const FieldName& step : path) all += fmt::format(".{}", step.field->name);
  return all;
}

bool runs_for(const OwnMethod& m, const Klass* initialised) {
  return std::ranges::count(m.initialisers, initialised) > 0;
}

/// Returns the class that the instruction initialises, with its superclasses; empty if there is none.
std::string initialised_by(OwnCode& code, const At& at) {
  const classfile::ClassFile& file = at.in->file();
  if (at.op() == Opcode::new_)
    return std::string(
        classfile::constant_of<classfile::ClassConstant>(file, at.instruction()).name);
  if (at.op() == Opcode::invokestatic) return std::string(at.called().owner.name);
  const auto place =
      at.op() == Opcode::getstatic || at.op() == Opcode::putstatic ? code.field(at) : std::nullopt;
  return place ? place->owner->name : std::string();
}

/// An object of the type may be an array or a JDK object that can change.
bool may_be_mutable(Hierarchy& hierarchy, const classfile::GenericType& type) {
  if (type.dimensions > 0 || type.is_open || type.is_variable) return true;
  return classfile::is_of_the_runtime(type.name) && !is_value_class(type.name) &&
         hierarchy.find(type.name).super != classfile::kEnum;
}

/// The field may hold a mutable object without a known allocation site, directly or in a container.
bool hides_state(Hierarchy& hierarchy, Escape& escape, const classfile::Field& field,
                 const Sites& initial) {
  if (!field.type.is_reference()) return false;
  auto type = classfile::Signatures(field.signature.value_or(field.descriptor)).whole();
  if (type && !may_be_mutable(hierarchy, *type)) return false;
  if (std::ranges::count(escape.held_by(&field), kUnknown) > 0) return true;
  if (!escape.with_contents(initial).contains(kUnknown)) return false;
  if (!type) return true;
  if (type->dimensions == 0)
    return type->arguments.empty() ||
           std::ranges::any_of(type->arguments, [&](const auto& argument) {
             return may_be_mutable(hierarchy, argument);
           });
  --type->dimensions;
  return may_be_mutable(hierarchy, *type);
}

}  // namespace

class Statics::Walk {
 public:
  Walk(Statics& statics, StaticState& state)
      : statics_(statics), code_(statics.code_), escape_(statics.escape_), state_(state) {}

  void from(const FieldPlace& root) {
    if (!roots_.insert(root.field).second) return;
    const Klass* outer = std::exchange(initialised_, root.owner);
    const Path path{{root.owner->name, root.field}};
    if (!statics_.is_reassigned(root)) {
      note_access(root);
      visit(path);
    } else if (state_.starts_empty) {  // otherwise the field itself is an input
      const bool is_null = !root.field->type.is_reference() || !is_never_null(code_, root);
      if (!is_null) note_access(root);
      state_.cells.push_back({path, Cell::Changed::value, is_null});
    }
    initialised_ = outer;
  }

 private:
  void note_access(const FieldPlace& place) {
    const classfile::AccessFlags flags = place.field->flags;
    if (!flags.is_private() && !flags.is_final() && code_.is_nameable(*place.owner))
      state_.ground = Ground::trusted;
  }

  /// The objects that exist when initialisers have run.
  [[nodiscard]] Sites initial(const Sites& all) const {
    return all | ranges::views::filter([&](SiteId id) {
             const OwnMethod* in = escape_.site(id).at.in;
             return in != nullptr && (!in->initialisers.empty() || in->is_callback);
           }) |
           ranges::to<Sites>;
  }

  [[nodiscard]] bool is_object(SiteId id) const {
    return escape_.site(id).kind == Site::Kind::allocated && escape_.is_own(id);
  }
  bool is_enum(SiteId id) {
    return is_object(id) &&
           code_.hierarchy().is_below(escape_.site(id).type, std::string(classfile::kEnum));
  }
  [[nodiscard]] bool needs_identity(SiteId id) const {
    return escape_.may_be_input(id) && escape_.is_compared(id);
  }

  std::vector<FieldPlace> fields_of(SiteId id) {
    std::vector<FieldPlace> all;
    if (!is_object(id)) return all;
    for (const Klass* k : code_.hierarchy().above_of(escape_.site(id).type))
      for (std::size_t n = 0; code_.is_own(k->name) && n < k->file->fields.size(); ++n)
        if (!k->file->fields[n].flags.is_static()) all.push_back({k, &k->file->fields[n]});
    return all;
  }

  /// The elements, or the state of a superclass that is not analysed, may have changed.
  bool has_changed_contents(SiteId id) {
    // Reading an iterator or a stream changes it.
    const Site& site = escape_.site(id);
    if (site.kind == Site::Kind::view &&
        (site.type.ends_with("terator") || site.type.ends_with("Stream")))
      return true;
    const auto has_state = [&](const Klass* k) {
      return !code_.is_own(k->name) && !k->is_interface() &&
             !is_among(k->name,
                       "java/lang/Object java/lang/Enum java/lang/Record java/lang/Number");
    };
    if (is_object(id) &&
        std::ranges::none_of(code_.hierarchy().above_of(escape_.site(id).type), has_state))
      return false;
    return escape_.is_changed(id, nullptr, initialised_);
  }

  /// A copy of such an object, as its initialiser leaves it, would do as well. Objects with a name of their own are
  /// walked from that name.
  bool is_settled(SiteId id, std::set<SiteId>& seen) {
    if (!seen.insert(id).second) return true;
    if (escape_.is_visible(id) && !escape_.is_escaped(id) && escape_.site(id).length != 0)
      state_.ground = Ground::trusted;
    const auto are_settled = [&](const Sites& all) {
      return std::ranges::all_of(
          initial(all), [&](SiteId next) { return follows_name(next) || is_settled(next, seen); });
    };
    const Site& site = escape_.site(id);
    const bool is_pooled =
        is_pooled_class(site.type) && site.kind == Site::Kind::library && seen.size() > 1;
    if (has_changed_contents(id) ||
        (needs_identity(id) && !is_enum(id) && !is_pooled && site.type != "java/lang/Class"))
      return false;
    return are_settled(escape_.sites(site.contents)) &&
           (site.kind != Site::Kind::view || are_settled(escape_.sites(site.source))) &&
           std::ranges::all_of(fields_of(id), [&](const FieldPlace& f) {
             note_access(f);
             return !escape_.is_changed(id, f.field, initialised_) &&
                    !has_unknown_state(*f.field) && are_settled(escape_.held_by(f.field));
           });
  }

  bool has_unknown_state(const classfile::Field& field) {
    return hides_state(code_.hierarchy(), escape_, field, initial(escape_.held_by(&field)));
  }

  bool follows_name(SiteId id) {
    const auto name = statics_.names_.find(id);
    if (name != statics_.names_.end()) from(name->second);
    return name != statics_.names_.end();
  }

  void visit(const Path& path) {
    Sites sites = initial(escape_.held_by(path.back().field));
    std::erase_if(sites, [&](SiteId id) {
      const auto name = statics_.names_.find(id);
      const bool is_its_name =
          name != statics_.names_.end() && name->second.field == path.back().field;
      std::set<SiteId> seen;
      return (!is_its_name && follows_name(id)) || is_settled(id, seen);
    });
    if (sites.empty() && has_unknown_state(*path.back().field)) doubt(path);
    if (sites.empty()) return;
    const Site& first = escape_.site(sites[0]);
    const bool has_one_class =
        std::ranges::all_of(sites, [&](SiteId id) { return escape_.site(id).type == first.type; });
    if (has_one_class && is_object(sites[0]) && path.size() < kLongestPath)
      return visit_object(path, sites);
    if (has_one_class && is_value_class(first.type))
      return state_.shared.push_back({path, first.type});
    if (!has_one_class || !can_be_replaced(sites)) return doubt(path);
    state_.cells.push_back({path,
                            Cell::Changed::contents,
                            false,
                            first.type,
                            {sites.begin(), sites.end()},
                            first.length});
  }

  /// An input can stand for the object, and loses nothing that is known.
  bool can_be_replaced(const Sites& sites) {
    return std::ranges::all_of(sites, [&](SiteId id) {
      const Site& site = escape_.site(id);
      if (is_container(code_.hierarchy(), site.type) && escape_.is_only_lent(id)) return false;
      const bool is_modelled = site.kind == Site::Kind::allocated
                                   ? site.type.starts_with('[') || is_input_class(site.type)
                                   : site.type.size() == 2 && site.type[0] == '[';
      return is_modelled && (has_changed_contents(id) || site.type == kObject || site.length == 0);
    });
  }

  void visit_object(const Path& path, const Sites& sites) {
    if (std::ranges::any_of(sites, [&](SiteId id) { return has_changed_contents(id); }))
      return doubt(path);
    if (!is_enum(sites[0]) &&
        std::ranges::any_of(sites, [&](SiteId id) { return escape_.may_be_input(id); }))
      state_.shared.push_back({path, escape_.site(sites[0]).type});
    for (const FieldPlace& f : fields_of(sites[0])) {
      Path next = path;
      next.push_back({f.owner->name, f.field});
      note_access(f);
      if (std::ranges::any_of(
              sites, [&](SiteId id) { return escape_.is_changed(id, f.field, initialised_); }))
        state_.cells.push_back({next, Cell::Changed::value});
      else if (f.field->type.is_reference())
        visit(next);
    }
  }

  void doubt(const Path& path) {
    state_.doubts.emplace(path.back().field,
                          fmt::format("earlier calls may have changed {} or handed it out, and "
                                      "only its initial state was checked",
                                      shown(path)));
  }

  Statics& statics_;
  OwnCode& code_;
  Escape& escape_;
  StaticState& state_;
  const Klass* initialised_ = nullptr;
  std::set<const classfile::Field*> roots_{};
};

Statics::Statics(OwnCode& code, Escape& escape) : code_(code), escape_(escape) {
  for (const Klass* k : code.classes())
    for (const classfile::Field& f : k->file->fields) {
      if (!f.flags.is_static() || code.stores(&f).size() != 1 || is_reassigned({k, &f})) continue;
      const Sites& held = escape.held_by(&f);
      const auto is_its_own = [&](SiteId id) {
        const At& at = escape.site(id).at;
        return escape.site(id).kind == Site::Kind::allocated && escape.is_own(id) &&
               at.in == code.stores(&f)[0].in && at.in->place.method->name == "<clinit>" &&
               !at.in->flow.is_in_loop(at.index) &&
               code.stores(&f)[0].operands()[0].is(static_cast<Def>(at.index));
      };
      if (const auto id = std::ranges::find_if(held, is_its_own); id != held.end())
        names_.try_emplace(*id, FieldPlace{k, &f});
    }
  find_cycles();
}

bool Statics::is_reassigned(const FieldPlace& root) {
  return std::ranges::any_of(code_.stores(root.field), [&](const At& at) {
    return escape_.initialiser_of(*at.in) != root.owner;
  });
}

const StaticState& Statics::state_of(const FieldPlace& root) {
  const auto [at, is_new] = states_.try_emplace(root.field);
  StaticState& state = at->second;
  if (!is_new || root.field->constant_value) return state;
  const auto is_in_initialiser = [&](const At& use) { return runs_for(*use.in, root.owner); };
  const bool is_assigned = std::ranges::any_of(code_.stores(root.field), is_in_initialiser);
  const bool is_constant = !is_reassigned(root) && (is_assigned || root.field->flags.is_private());
  state.starts_empty =
      is_constant || is_assigned ||
      (is_reassigned(root) && std::ranges::any_of(code_.loads(root.field), is_in_initialiser));
  // A non-private field that no own code assigns is there for callers to set, so it is an input.
  if (is_constant || is_reassigned(root)) Walk(*this, state).from(root);
  state.is_immutable = is_constant && state.cells.empty() && state.doubts.empty();
  return state;
}

void Statics::find_cycles() {
  const auto classes =
      code_.classes() |
      ranges::views::filter([](const Klass* k) { return has_initialiser(*k->file); }) |
      ranges::to<std::vector>;
  if (classes.empty()) return;
  std::map<const Klass*, std::size_t> numbers;
  for (const Klass* k : classes) numbers.emplace(k, numbers.size());
  boost::adjacency_list<boost::setS> starts(classes.size());
  const auto add = [&](const Klass* from, const std::string& name) {
    if (!code_.is_own(name) || !numbers.contains(from)) return;
    for (const Klass* k = &code_.hierarchy().find(name); code_.is_own(k->name);
         k = &code_.hierarchy().find(k->super))
      if (numbers.contains(k)) boost::add_edge(numbers.at(from), numbers.at(k), starts);
  };
  for (const Klass* k : classes) add(k, k->super);
  for (const OwnMethod& m : code_.methods())
    for (const Klass* k : m.initialisers)
      for (std::size_t n = 0; n < m.code().size(); ++n) add(k, initialised_by(code_, {&m, n}));
  std::vector<std::size_t> component(classes.size());
  boost::strong_components(starts, component.data());
  for (const Klass* k : classes)
    for (const Klass* other : classes)
      if (component[numbers.at(k)] == component[numbers.at(other)]) cycles_[k].push_back(other);
}

std::vector<InitialiserDoubt> Statics::doubts_of_initialiser(const Klass& k) {
  std::vector<InitialiserDoubt> all;
  std::set<const classfile::Field*> own;
  for (const classfile::Field& f : k.file->fields)
    if (f.flags.is_static() && !f.constant_value) own.insert(&f);
  if (const auto& cycle = cycles_[&k]; cycle.size() > 1) {
    const auto names =
        cycle |
        ranges::views::transform([](const Klass* c) { return classfile::java_name(c->name); }) |
        ranges::to<std::set>;
    all.push_back(
        {own, fmt::format("the initializers of {} run each other, and only one order was checked",
                          fmt::join(names, " and "))});
  }
  // The table of a switch holds only ordinals.
  if (k.file->flags.is_synthetic()) return all;
  for (const Klass* other : code_.classes())
    for (const classfile::Field& f : other->file->fields) {
      const auto is_here = [&](const At& use) { return runs_for(*use.in, &k); };
      if (other == &k || !f.flags.is_static() || f.name == classfile::kAssertionsOff ||
          (std::ranges::none_of(code_.stores(&f), is_here) &&
           std::ranges::none_of(code_.loads(&f), is_here)) ||
          state_of({other, &f}).is_immutable)
        continue;
      all.push_back({own, fmt::format("the initializer of {} uses {}, which may change, and an "
                                      "earlier run of it was not checked",
                                      classfile::java_name(k.name), shown({{other->name, &f}}))});
      all.back().fields.insert(&f);
    }
  return all;
}

}  // namespace heapsum::assumptions
