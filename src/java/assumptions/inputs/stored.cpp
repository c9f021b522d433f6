// SPDX-License-Identifier: Apache-2.0
#include "stored.hpp"

#include <algorithm>

#include "carried.hpp"

namespace heapsum::assumptions {

namespace {

using classfile::is_of_the_runtime, classfile::Opcode;

constexpr std::string_view kComparator = "java/util/Comparator";

bool is_abstract_container(Hierarchy& hierarchy, const std::string& type) {
  return is_of_the_runtime(type) && hierarchy.find(type).is_abstract() &&
         is_container(hierarchy, type);
}

/// The site's objects are instances of its type, and that is a concrete class.
bool has_known_class(Hierarchy& hierarchy, const Site& site) {
  return site.kind == Site::Kind::allocated ||
         (site.kind == Site::Kind::library && is_of_the_runtime(site.type) &&
          is_value_class(site.type) && !hierarchy.find(site.type).is_abstract());
}

/// A cast tells the type of a generic method's result.
std::string known_type(const Site& site) {
  if (site.at.in == nullptr) return site.type;
  if (is_call(site.at.op()) && site.type == "java/lang/CharSequence" &&
      site.at.called().name == "subSequence")
    return std::string(kString);
  const At next{site.at.in, site.at.index + 1};
  if (site.type != kObject || next.index >= next.in->code().size() ||
      next.op() != Opcode::checkcast)
    return site.type;
  return std::string(
      classfile::constant_of<classfile::ClassConstant>(next.in->file(), next.instruction()).name);
}

/// The objects at one depth of a location, and the types that they have there. Keys and values share a level.
struct Level {
  std::vector<Node> nodes{};
  std::vector<GenericType> types{};
  bool is_nested = true;
};

bool admits_anything(const GenericType& type) {
  return type.name == kObject && type.dimensions == 0;
}

class Sorter {
 public:
  Sorter(OwnCode& code, Escape& escape, NestedWalks& walks, const Location& location)
      : code_(code),
        hierarchy_(code.hierarchy()),
        escape_(escape),
        walks_(walks),
        location_(location),
        serves_clients_(is_generic(hierarchy_, *location.owner) ||
                        is_container(hierarchy_, top_level(location.owner->name)) ||
                        is_container(hierarchy_, location.owner->name)) {}

  Stored all() && {
    for (const GenericType& type : location_.types)
      found_.classes.always.declared.merge(classes_in_arguments(type));
    for (Level level{location_.nodes, location_.types, false}; !level.types.empty();) {
      if (std::ranges::any_of(level.types, admits_anything)) level.nodes = carried_to(level);
      sort(level);
      // A nested level has the contents at any depth already.
      if (level.is_nested && std::ranges::all_of(level.types, admits_anything)) break;
      level = contents_of(level);
    }
    sort({std::exchange(comparators_, {}), {{.name = std::string(kComparator)}}});
    found_.classes.is_unmodelled = !found_.unmodelled.empty();
    return std::move(found_);
  }

 private:
  std::vector<Node> carried_to(const Level& level) {
    if (!level.is_nested) return with_carried(code_, escape_, level.nodes);
    const auto [at, is_new] = walks_.carried.try_emplace(level.nodes);
    if (is_new) at->second = with_carried(code_, escape_, level.nodes);
    return at->second;
  }

  std::shared_ptr<const Provenance> provenance_of(const Level& level) {
    std::shared_ptr<const Provenance> unshared;
    auto& known = level.is_nested ? walks_.provenances[level.nodes] : unshared;
    if (!known)
      known = std::make_shared<const Provenance>(escape_.provenance(level.nodes, is_value_class));
    return known;
  }

  std::vector<GenericType> element_types(GenericType type) {
    if (type.dimensions > 0) {
      --type.dimensions;
      return {type};
    }
    const bool may_hold = is_of_the_runtime(type.name)
                              ? !is_value_class(type.name) && type.name != "java/lang/StringBuilder"
                              : is_container(hierarchy_, type.name);
    if (!may_hold) return {};
    if (type.arguments.empty()) return {{.name = std::string(kObject)}};
    return type.arguments;
  }

  Level contents_of(const Level& level) {
    Level next;
    bool has_container = false;
    for (const GenericType& type : level.types) {
      const std::vector<GenericType> elements = element_types(type);
      next.types.insert(next.types.end(), elements.begin(), elements.end());
      has_container |=
          !elements.empty() && (type.dimensions > 0 || is_container(hierarchy_, type.name) ||
                                type.name.ends_with("/AtomicReference"));
    }
    if (next.types.empty()) return next;
    Sites roots;
    for (const SiteId id : escape_.sites(level.nodes)) {
      roots.push_back(id);
      if (id != kOutside || !has_container) continue;
      next.nodes.push_back(escape_.site(id).contents);
      std::ranges::copy(escape_.sites(next.nodes.back()), std::back_inserter(roots));
    }
    for (const SiteId id : escape_.with_contents(roots))
      if (id != kOutside && !escape_.is_own(id)) next.nodes.push_back(escape_.site(id).contents);
    return next;
  }

  /// Returns the level's types, other than Object, that an object of this class or below it may have.
  std::vector<std::string> fitting(const Level& level, const std::string& of) {
    std::vector<std::string> all;
    for (const GenericType& type : level.types)
      if (type.dimensions == 0 && type.name != kObject &&
          (hierarchy_.is_below(of, type.name) ||
           (is_open_type(of) && is_open_type(type.name) && hierarchy_.is_below(type.name, of))))
        all.push_back(type.name);
    return all;
  }

  bool is_open_type(const std::string& type) {
    return is_of_the_runtime(type) && hierarchy_.find(type).is_abstract() &&
           !hierarchy_.is_below(type, std::string(classfile::kEnum));
  }

  bool fits_untyped(const Level& level, const std::string& of) {
    const auto is_super = [&](const std::string& type) { return hierarchy_.is_below(of, type); };
    return std::ranges::any_of(level.types, admits_anything) &&
           !(level.is_nested && std::ranges::any_of(location_.unread, is_super));
  }

  /// Returns where the classes go that this method puts into a location without a type.
  InputTypes& types_of(const OwnMethod* m) {
    if (m == nullptr || !serves_clients_) return found_.classes.always;
    return found_.classes.for_client[top_level(m->place.owner->name)];
  }

  void sort(const Level& level) {
    const Sites sites = escape_.sites(level.nodes);
    provenance_.reset();
    is_sorted_source_.assign(escape_.size(), false);
    if (std::ranges::binary_search(sites, kOutside)) add_arguments(level);
    bool has_untyped = false;
    for (const SiteId id : sites) {
      if (id == kOutside) continue;
      if (escape_.is_own(id))
        add_own(level, escape_.site(id));
      else
        add_library(level, id);
      has_untyped |= is_untyped(escape_.site(id));
    }
    if (has_untyped) add_passed_on(level);
  }

  /// Callers choose the objects, but a parameter may have a narrower type than the location.
  void add_arguments(const Level& level) {
    if (std::ranges::none_of(level.types, [&](const GenericType& type) {
          return (is_of_the_runtime(type.name) && !is_value_class(type.name)) ||
                 !type.arguments.empty();
        }))
      return;
    provenance_ = provenance_of(level);
    const auto is_narrower = [&](const std::string& of) {
      return !of.starts_with('[') &&
             std::ranges::none_of(level.types, [&](const GenericType& type) {
               return hierarchy_.is_below(type.name, of);
             });
    };
    for (const auto& [of, methods] : provenance_->types)
      if (is_narrower(of) && (!fitting(level, of).empty() || fits_untyped(level, of)))
        for (const OwnMethod* in : methods) types_of(in).declared.insert(of);
    const bool is_vague = std::ranges::any_of(level.types, [](const GenericType& type) {
      return type.arguments.empty() || std::ranges::any_of(type.arguments, &GenericType::is_bound);
    });
    if (level.is_nested || !is_vague || !location_.unread.empty()) return;
    for (const auto& [in, def] : provenance_->definitions)
      if (const auto n = in->parameter_number(def))
        types_of(in).declared.merge(classes_in_arguments(source_type(hierarchy_, in->place, *n)));
  }

  /// The object gets here without the help of a caller.
  [[nodiscard]] bool is_put_here(const Site& site) const {
    // The instruction of such a site defines a constructor reference or an array, and not the object.
    const bool is_indirect =
        site.at.in != nullptr &&
        (is_call(site.at.op())
             ? site.at.called().descriptor.ends_with("[Ljava/lang/String;")
             : site.kind == Site::Kind::allocated && site.at.op() != Opcode::new_);
    if (!provenance_ || is_indirect) return true;
    if (site.at.in == nullptr)  // the string literals
      return std::ranges::any_of(provenance_->definitions, [](const Definition& d) {
        return d.second >= 0 && At{d.first, 0}.def(d.second).op() == Opcode::ldc;
      });
    return std::ranges::binary_search(provenance_->definitions,
                                      Definition(site.at.in, static_cast<Def>(site.at.index)));
  }

  /// Facts::lasting_lambdas has the lambdas.
  void add_own(const Level& level, const Site& site) {
    if (site.kind == Site::Kind::lambda) return;
    InputTypes& always = found_.classes.always;
    for (const std::string& type : fitting(level, site.type))
      (code_.is_own(type) || is_abstract_container(hierarchy_, type) ? always.stored
                                                                     : always.implementing)
          .insert(site.type);
    if (fits_untyped(level, site.type) && is_put_here(site))
      types_of(site.at.in).stored.insert(site.type);
  }

  void add_library(const Level& level, SiteId id) {
    const Site& site = escape_.site(id);
    if (site.kind == Site::Kind::copy) return add_sources(level, id);
    const std::string of = known_type(site);
    if (of == kObject && site.kind != Site::Kind::allocated &&
        std::ranges::any_of(level.types, [&](const GenericType& type) {
          return type.dimensions == 0 && is_abstract_container(hierarchy_, type.name);
        }))
      found_.unmodelled.insert(id);
    if (of == kObject || !is_of_the_runtime(of)) return;
    const std::vector<std::string> types = fitting(level, of);
    if (types.empty() && !fits_untyped(level, of)) return;
    InputTypes& into = types.empty() ? types_of(site.at.in) : found_.classes.always;
    if (is_abstract_container(hierarchy_, of)) {
      found_.unmodelled.insert(id);
      if (site.kind == Site::Kind::view) add_sources(level, id);
    } else if (is_open_type(of)) {
      into.hidden.insert(of);
      into.hidden.insert(types.begin(), types.end());
      if (types.empty()) into.declared.insert(of);
    } else if (!is_in(of, "java/lang/", "String Integer") || is_put_here(site)) {
      // Nearly each program lets a string or an integer escape, which the graph then finds everywhere.
      into.stored.insert(of);
      note_comparator(site);
    }
  }

  /// A clone has the class of its source, and an input may have the collection behind a view.
  void add_sources(const Level& level, SiteId id) {
    if (!followed_.insert(id).second) return;
    for (const SiteId source : escape_.sites(escape_.site(id).source)) {
      if (is_sorted_source_[source]) continue;
      is_sorted_source_[source] = true;
      const Site& site = escape_.site(source);
      if (escape_.is_own(source))
        add_own(level, site);
      else if (site.kind == Site::Kind::allocated || site.kind == Site::Kind::copy)
        add_library(level, source);
    }
  }

  /// A generic method of the JDK may return whatever the JDK was given. Containers are unmodelled then in any case.
  void add_passed_on(const Level& level) {
    Level typed;
    is_sorted_source_.assign(escape_.size(), false);
    std::ranges::copy_if(level.types, std::back_inserter(typed.types), [&](const auto& type) {
      return is_open_type(type.name) && !is_container(hierarchy_, type.name);
    });
    for (SiteId id = kUnknown + 1; !typed.types.empty() && id < escape_.size(); ++id)
      if (escape_.is_escaped(id) && !escape_.is_own(id)) add_library(typed, id);
  }

  /// A sorted collection keeps the last argument of its constructor.
  void note_comparator(const Site& site) {
    if (site.kind != Site::Kind::allocated ||
        !is_in(site.type, "java/util/", "TreeMap TreeSet PriorityQueue"))
      return;
    for (At at = site.at; at.index < at.in->code().size(); ++at.index)
      if (at.op() == Opcode::invokespecial && at.called().owner.name == site.type &&
          at.called().descriptor.ends_with("Ljava/util/Comparator;)V") && !at.operands().empty())
        std::ranges::copy(escape_.nodes_of(at, at.operands().size() - 1),
                          std::back_inserter(comparators_));
  }

  OwnCode& code_;
  Hierarchy& hierarchy_;
  Escape& escape_;
  NestedWalks& walks_;
  const Location& location_;
  const bool serves_clients_;
  Stored found_{};
  std::shared_ptr<const Provenance> provenance_{};  // of the current level, if callers can fill it
  std::vector<Node> comparators_{};
  std::set<SiteId> followed_{};
  std::vector<bool>
      is_sorted_source_{};  // by site, at the current level; views share their sources
};

}  // namespace

Stored stored_at(OwnCode& code, Escape& escape, NestedWalks& walks, const Location& location) {
  return Sorter(code, escape, walks, location).all();
}

std::set<std::string> bounding_classes(OwnCode& code, Escape& escape,
                                       const std::vector<Node>& nodes, const std::string& type) {
  Hierarchy& hierarchy = code.hierarchy();
  if (!is_of_the_runtime(type) || (type != kObject && !hierarchy.find(type).is_abstract()))
    return {};
  Sites held;
  for (const Node node : nodes) std::ranges::copy(escape.sites(node), std::back_inserter(held));
  std::set<std::string> all;
  for (const SiteId id : held) {
    if (id == kOutside) continue;
    if (!has_known_class(hierarchy, escape.site(id))) return {};
    all.insert(escape.site(id).type);
  }
  if (std::ranges::count(held, kOutside) > 0) {
    const Provenance provenance = escape.provenance(nodes, [&](const std::string& of) {
      return !of.starts_with('[') && hierarchy.is_below(of, type) &&
             !hierarchy.find(of).is_abstract();
    });
    if (provenance.is_open) return {};
    all.insert(provenance.narrowed.begin(), provenance.narrowed.end());
  }
  return all.contains(type) ? std::set<std::string>() : all;
}

}  // namespace heapsum::assumptions
