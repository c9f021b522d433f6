// SPDX-License-Identifier: Apache-2.0
#include "field_facts.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <range/v3/range/conversion.hpp>
#include <range/v3/view/transform.hpp>

#include "constructed.hpp"
#include "escape/leaks.hpp"
#include "inputs/stored.hpp"

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

// In one class. Each copy that an input holds multiplies the paths by about 13.
constexpr std::ptrdiff_t kMostCopies = 2;
constexpr std::string_view kLinkedHashMap = "java/util/LinkedHashMap";

/// Every run of the method that returns has assigned the field, and has not let `this` out before.
bool assigns_first(OwnCode& code, const OwnMethod& m, const FieldPlace& field) {
  std::vector<bool> before(m.code().size());
  for (std::vector<std::size_t> waiting{0}; !waiting.empty();) {
    const At at{&m, waiting.back()};
    waiting.pop_back();
    if (before[at.index]) continue;
    before[at.index] = true;
    if (at.op() == Opcode::return_) return false;
    const bool stores =
        at.op() == Opcode::putstatic || (at.op() == Opcode::putfield && at.is_on_this());
    if (stores && code.field(at) && code.field(at)->field == field.field) continue;
    std::ranges::copy(m.flow.successors(at.index), std::back_inserter(waiting));
  }
  return m.flow.is_understood() && (field.field->flags.is_static() || !leaks_this(code, m, before));
}

bool may_be_cloned(OwnCode& code, const Klass& k) {
  return std::ranges::any_of(code.subtypes(k.name), [&](const Klass* sub) {
    return code.hierarchy().is_below(sub->name, "java/lang/Cloneable");
  });
}

/// Returns the lambda that each assignment gives to a final field, if it captures at most the field's own object.
const OwnLambda* only_lambda(OwnCode& code, const FieldPlace& field) {
  const OwnLambda* found = nullptr;
  for (const At& store : code.stores(field.field)) {
    const std::set<Def>& defs = store.operands()[1].defs;
    const OwnLambda* lambda = defs.size() == 1 ? code.lambda(store.def(*defs.begin())) : nullptr;
    if (lambda == nullptr || !store.is_on_this() ||
        (found != nullptr && found->site != lambda->site))
      return nullptr;
    const std::size_t captured = lambda->at.operands().size();
    // A clone keeps the lambda of the original.
    if (captured > 1 ||
        (captured == 1 && (!lambda->at.is_on_this() || may_be_cloned(code, *field.owner))))
      return nullptr;
    found = lambda;
  }
  return found != nullptr && found->site->type->returns == field.field->type ? found : nullptr;
}

bool is_closed(const classfile::Field& f) { return f.flags.is_private() || f.flags.is_final(); }

/// The first edge of a cycle of final fields leads to an object whose constructor has not ended.
bool is_acyclic(OwnCode& code, const FieldPlace& field) {
  return field.field->flags.is_final() && field.field->type.is_reference() &&
         std::ranges::all_of(code.stores(field.field), [&](const At& store) {
           return store.in->place.method->name == "<init>" && store.is_on_this() &&
                  !shares_this(code, *store.in);
         });
}

/// Final fields of the types could lead back to the field's object, and a recursion could follow them without an end.
bool may_close_cycle(OwnCode& code, const FieldPlace& field) {
  const auto may_recurse = [&](const OwnMethod& m) { return code.may_recurse(m); };
  std::set<const Klass*> seen;
  for (std::vector waiting{field.field}; !waiting.empty();) {
    const std::string type = name_of(waiting.back()->type);
    waiting.pop_back();
    for (const Klass* sub : code.subtypes(type))
      for (const Klass* k : code.hierarchy().above_of(sub->name)) {
        if (k->name == field.owner->name) return std::ranges::any_of(code.methods(), may_recurse);
        if (!code.is_own(k->name) || !seen.insert(k).second) continue;
        for (const classfile::Field& f : k->file->fields)
          if (f.flags.is_final() && !f.flags.is_static() && f.type.is_reference())
            waiting.push_back(&f);
      }
  }
  return false;
}

bool is_immutable_collection(const Site& site) {
  return site.kind == Site::Kind::library && site.at.in != nullptr &&
         site.at.op() == Opcode::invokestatic && site.type == site.at.called().owner.name &&
         is_in(site.type, "java/util/", "List Set Map");
}

/// Only the constructor with a boolean gives a LinkedHashMap the order of access.
bool is_in_insertion_order(const Site& site) {
  if (site.type != kLinkedHashMap || site.at.in == nullptr || site.at.op() != Opcode::new_ ||
      !site.at.in->flow.is_understood())
    return false;
  for (At at{site.at.in, 0}; at.index < at.in->code().size(); ++at.index)
    if (at.op() == Opcode::invokespecial && at.called().descriptor == "(IFZ)V" &&
        (at.operands().empty() || at.operands()[0].defs.contains(static_cast<Def>(site.at.index))))
      return false;
  return true;
}

class Finder {
 public:
  Finder(OwnCode& code, Escape& escape, const FieldPlace& field, const std::set<SiteId>& unmodelled)
      : code_(code),
        escape_(escape),
        field_(field),
        unmodelled_(unmodelled),
        name_(field.field->name) {}

  FieldFacts all() {
    const classfile::Field& f = *field_.field;
    all_.is_unmodelled = !unmodelled_.empty();
    if (!f.flags.is_static() && f.type.is_reference()) find_views(name_of(f.type));
    if (f.type.is_reference()) find_nesting();
    if (f.flags.is_static() && f.flags.is_private() && !f.flags.is_final()) add_bounding_classes();
    if (f.flags.is_static() || !is_closed(f)) return std::move(all_);
    if (is_acyclic(code_, field_) && may_close_cycle(code_, field_)) add(Older{}, {});
    all_.is_immutable = holds_immutable(f);
    if (all_.is_immutable && f.flags.is_final()) find_copies(name_of(f.type));
    if (f.flags.is_synthetic() && f.name.starts_with("this$")) {
      all_.facts.push_back({{field_.owner->name, &f}, NotNull{}, Ground::language, {}});
    } else if (f.type.is_reference() && is_never_null(code_, field_)) {
      const OwnLambda* lambda = f.flags.is_final() ? only_lambda(code_, field_) : nullptr;
      add(NotNull{}, name_ + " != null");
      if (lambda != nullptr) add(HoldsLambda{described(*lambda)}, {});
    }
    if (const auto classes = exact_classes(f); !classes.empty()) {
      add_classes(classes);
      add_lengths();
      add_apart(classes);
      if (std::ranges::all_of(escape_.held_by(&f),
                              [&](SiteId id) { return is_in_insertion_order(escape_.site(id)); }))
        add(InInsertionOrder{}, {});
    } else {
      add_bounding_classes();
    }
    if (std::string checked = constructed(code_, escape_, field_); !checked.empty())
      add(Constructed{std::move(checked)}, {});
    return std::move(all_);
  }

 private:
  void add(auto predicate, std::string java) {
    all_.facts.push_back({{field_.owner->name, field_.field},
                          std::move(predicate),
                          Ground::proved,
                          std::move(java)});
  }

  void find_nesting() {
    const auto is_own_container = [&](SiteId id) {
      const Site& site = escape_.site(id);
      return site.kind == Site::Kind::allocated && is_container(code_.hierarchy(), site.type);
    };
    const Sites& held = escape_.held_by(field_.field);
    all_.is_confined = std::ranges::all_of(held, [&](SiteId id) {
      return is_own_container(id) && !escape_.is_returned(id) && field_.field->flags.is_private();
    });
    all_.may_contain_itself = std::ranges::any_of(held, [&](SiteId id) {
      return is_own_container(id) &&
             escape_.with_contents(escape_.sites(escape_.site(id).contents)).contains(id);
    });
  }

  /// An input can have an unmodifiable view if it can have the collection behind the view. A view of such a view is one too.
  void find_views(const std::string& type) {
    if (unmodelled_.empty() ||
        !is_in(type, "java/util/", "Collection List Map Set SortedMap SortedSet"))
      return;
    const std::string factory = "unmodifiable" + type.substr(type.rfind('/') + 1);
    for (const SiteId id : unmodelled_) {
      const Site& view = escape_.site(id);
      if (view.kind != Site::Kind::view || view.at.called().name != factory) return;
      if (std::ranges::count(escape_.held_by(field_.field), id) == 0) return;
      for (const SiteId source : escape_.sites(view.source))
        if (source != kOutside && escape_.site(source).kind != Site::Kind::allocated &&
            !unmodelled_.contains(source))
          return;
    }
    all_.view_factory = {"java/util/Collections", factory, fmt::format("(L{0};)L{0};", type)};
  }

  bool holds_immutable(const classfile::Field& f) {
    if (f.flags.is_static() || !is_closed(f) || !f.type.is_reference()) return false;
    const Sites& held = escape_.held_by(&f);
    return !held.empty() && std::ranges::all_of(held, [&](SiteId id) {
      return is_immutable_collection(escape_.site(id));
    });
  }

  /// An input can have an immutable copy of a usual list, unless its elements are unmodelled too. Copying a set or a map
  /// would hash every key, which takes too many paths.
  void find_copies(const std::string& type) {
    const auto copies = std::ranges::count_if(field_.owner->file->fields,
                                              [&](const auto& f) { return holds_immutable(f); });
    if (copies > kMostCopies || type != "java/util/List" ||
        unmodelled_.size() != escape_.held_by(field_.field).size())
      return;
    // The size of a List.of is fixed, so most copies would be forged.
    if (std::ranges::none_of(escape_.held_by(field_.field), [&](SiteId id) {
          return escape_.site(id).at.called().name == "copyOf";
        }))
      return;
    all_.view_factory = {type, "copyOf", "(Ljava/util/Collection;)Ljava/util/List;"};
  }

  std::set<std::string> exact_classes(const classfile::Field& f) {
    if (f.flags.is_static() || !is_closed(f) || !f.type.is_reference()) return {};
    return escape_.classes_of(escape_.held_by(&f)).value_or(std::set<std::string>());
  }

  void add_classes(const std::set<std::string>& classes) {
    const classfile::FieldType& type = field_.field->type;
    const bool has_subarrays = type.is_array() && (type.dimensions > 1 || !type.class_name.empty());
    if (classes == std::set{name_of(type)} && !has_subarrays) return;
    const auto tests =
        classes | ranges::views::transform([&](const std::string& of) {
          return fmt::format(" || {} instanceof {}", name_,
                             classfile::java_name(*classfile::parse_class_constant(of)));
        }) |
        ranges::to<std::vector>;
    add(ClassAmong{classes}, fmt::format("{} == null{}", name_, fmt::join(tests, "")));
  }

  void add_bounding_classes() {
    if (!field_.field->type.is_reference()) return;
    if (const auto classes = bounding_classes(code_, escape_, {escape_.node_of(field_.field)},
                                              name_of(field_.field->type));
        !classes.empty())
      add_classes(classes);
  }

  void add_lengths() {
    const auto lengths =
        escape_.held_by(field_.field) |
        ranges::views::transform([&](SiteId id) { return escape_.site(id).length; }) |
        ranges::to<std::set>;
    if (!field_.field->type.is_array() || *lengths.begin() < 0) return;
    const std::string test = fmt::format(" || {}.length == ", name_);
    add(LengthAmong{lengths}, fmt::format("{} == null{}{}", name_, test, fmt::join(lengths, test)));
  }

  void add_apart(const std::set<std::string>& classes) {
    const Sites& own = escape_.held_by(field_.field);
    for (const classfile::Field& other : field_.owner->file->fields) {
      const bool shares_a_class = std::ranges::any_of(
          exact_classes(other), [&](const auto& of) { return classes.contains(of); });
      if (shares_a_class && std::ranges::find_first_of(own, escape_.held_by(&other)) == own.end())
        add(Apart{&other}, fmt::format("{0} == null || {0} != {1}", name_, other.name));
    }
  }

  OwnCode& code_;
  Escape& escape_;
  const FieldPlace& field_;
  const std::set<SiteId>& unmodelled_;
  const std::string name_;
  FieldFacts all_{};
};

}  // namespace

Lambda described(const OwnLambda& lambda) {
  Lambda made{&lambda.at.in->file(), lambda.at.in->place.method, &lambda.at.instruction(), {}};
  std::size_t word = 0;
  for (const classfile::FieldType& type : lambda.site->type->parameters) {
    // The receiver of a method reference is checked when the reference is evaluated.
    const bool is_receiver =
        word == 0 && lambda.call != Opcode::invokestatic && lambda.target->name != "<init>";
    made.may_capture_null.push_back(!is_receiver && lambda.at.operands()[word].may_be_null);
    word += type.slots();
  }
  return made;
}

bool is_never_null(OwnCode& code, const FieldPlace& field) {
  const classfile::Field& f = *field.field;
  const std::vector<At>& stores = code.stores(&f);
  if (is_left_empty(code, field) || stores.empty() ||
      std::ranges::any_of(stores, [](const At& at) { return at.operands().back().may_be_null; }))
    return false;
  bool is_assigned = false;
  for (const classfile::Method& declared : field.owner->file->methods) {
    const OwnMethod* m = code.method(&declared);
    if (m == nullptr || declared.name != (f.flags.is_static() ? "<clinit>" : "<init>") ||
        delegates(*m))
      continue;
    if (!assigns_first(code, *m, field)) return false;
    is_assigned = true;
  }
  return is_assigned;
}

FieldFacts field_facts(OwnCode& code, Escape& escape, const FieldPlace& field,
                       const std::set<SiteId>& unmodelled) {
  return Finder(code, escape, field, unmodelled).all();
}

}  // namespace heapsum::assumptions
