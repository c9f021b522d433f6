// SPDX-License-Identifier: Apache-2.0
#include <heapsum/callers/members.hpp>

#include <algorithm>
#include <array>
#include <deque>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/signatures.hpp>

namespace heapsum::callers {

namespace {

using classfile::ClassFile, classfile::Field, classfile::Method;

/// These only repeat other methods, depend on the identity of objects, or begin something that a caller does not follow.
constexpr auto kLeftOut = std::to_array<std::string_view>(
    {"hashCode", "main", "stream", "parallelStream", "spliterator", "finalize", "<clinit>"});

/// Through these types of the JDK, a caller runs the code of the program's views and iterators.
bool is_view_type(const ClassFile& c) {
  return c.name == "java/lang/Iterable" ||
         (c.flags.is_interface() && package_of(c.name) == "java/util");
}

bool has_new(const ClassFile& c) {
  return !c.flags.is_abstract() &&
         std::ranges::none_of(c.inner_classes, [&](const classfile::InnerClass& nested) {
           return nested.inner == c.name && !nested.flags.is_static();
         });
}

/// A bridge stands for a method with other types, unless it only makes an inherited method public.
bool is_replacing_bridge(const ClassFile& c, const Method& m) {
  return m.flags.is_synthetic() && m.code &&
         std::ranges::none_of(m.code->instructions, [&](const classfile::Instruction& i) {
           return i.opcode == classfile::Opcode::invokespecial &&
                  called(c, i).descriptor == m.descriptor;
         });
}

class Collector {
 public:
  Collector(Api& api, const std::string& of_class)
      : api_(api),
        outer_(api.hierarchy().path(), {of_class}, Access::outermost),
        class_(of_class),
        package_(package_of(of_class)) {}

  Members all() && {
    meet(class_);
    for (; !waiting_.empty(); waiting_.pop_front()) {
      const ClassFile& c = *waiting_.front();
      if (c.name == class_) all_.of_types[class_] = statics_of(c, classfile::kObject);
      if (api_.is_named(c.name, package_)) add_members_of_objects(c);
      if (!classfile::is_of_the_runtime(c.name)) add_producers(std::string(c.name));
    }
    return std::move(all_);
  }

 private:
  void meet(std::string_view name) {
    const ClassFile* c = name.empty() || !met_.emplace(name).second ? nullptr : api_.find(name);
    if (c == nullptr) return;
    if (classfile::is_of_the_runtime(name) ? is_view_type(*c) : ++own_types_ <= kMostTypes)
      waiting_.push_back(c);
    all_.is_cut = own_types_ > kMostTypes;
  }

  /// A descriptor is a signature too.
  void meet_types_in(std::string_view signature) {
    classfile::Signatures text(signature);
    std::deque<classfile::GenericType> types;
    text.variables();
    // A colon stands before each bound of a variable, and nowhere else.
    for (std::size_t at = 1; at < signature.size(); ++at)
      if (signature[at - 1] == ':' && signature[at] != ':')
        if (auto bound = classfile::Signatures(signature.substr(at)).next())
          types.push_back(*std::move(bound));
    for (const char before : {'(', ')'}) {
      text.skip(before);
      while (auto type = text.next()) types.push_back(*std::move(type));
    }
    for (; !types.empty(); types.pop_front()) {
      if (!types.front().is_variable) meet(types.front().name);
      std::ranges::move(types.front().arguments, std::back_inserter(types));
    }
  }

  std::string taken(const ClassFile& through, const Method& m) {
    if (m.name == "<init>") meet(through.name);
    meet_types_in(m.signature.value_or(m.descriptor));
    return fmt::format("{}.{}{}", through.name, m.name, m.descriptor);
  }

  std::string taken(const ClassFile& through, const Field& f) {
    meet_types_in(f.signature.value_or(f.descriptor));
    return fmt::format("{}.{}", through.name, f.name);
  }

  bool is_usable(const ClassFile& through, const ClassFile& owner, const Method& m) {
    const auto is_named = [&](const classfile::FieldType& type) {
      return type.class_name.empty() || api_.is_named(type.class_name, package_);
    };
    if (m.flags.is_synthetic() || std::ranges::count(kLeftOut, m.name) > 0 ||
        !std::ranges::all_of(m.type->parameters, is_named))
      return false;
    if (m.flags.is_public()) return true;
    if (m.flags.is_protected() || !m.code || !api_.is_open(owner, m, package_)) return false;
    if (classfile::top_level(std::string(through.name)) == classfile::top_level(class_))
      return outer_.is_open(owner, m, package_);
    return m.flags.is_static() || m.name == "<init>";
  }

  void add_members_of_objects(const ClassFile& c) {
    std::set<std::string>& all = all_.of_types[std::string(c.name)];
    std::set<std::pair<std::string_view, std::string_view>> replaced;
    for (const classfile::Klass* k : api_.hierarchy().above_of(std::string(c.name))) {
      if (k->file == nullptr || k->name == classfile::kObject) continue;
      // The members that a class inherits take and return the arguments of its supertypes.
      if (k->file->signature && !classfile::is_of_the_runtime(k->name))
        meet_types_in(*k->file->signature);
      for (const Method& m : k->file->methods) {
        if (is_replacing_bridge(*k->file, m)) replaced.emplace(m.name, m.descriptor);
        if (!m.flags.is_static() && m.name != "<init>" &&
            !replaced.contains({m.name, m.descriptor}) && is_usable(c, *k->file, m))
          all.insert(taken(c, m));
      }
      for (const Field& f : k->file->fields)
        if (f.flags.is_public() && !f.flags.is_static() && !f.flags.is_synthetic())
          all.insert(taken(c, f));
    }
  }

  /// Returns the constructors and static members of the class that yield this type. With Object, it returns all.
  std::set<std::string> statics_of(const ClassFile& c, std::string_view type) {
    const auto yields = [&](std::string_view of) {
      return type == classfile::kObject ||
             (!of.empty() && api_.hierarchy().is_below(std::string(of), std::string(type)));
    };
    const auto class_of = [](const classfile::FieldType& t) {
      return t.is_array() ? std::string_view() : t.class_name;
    };
    std::set<std::string> all;
    if (!api_.is_named(c.name, package_)) return all;
    for (const Method& m : c.methods)
      if ((m.name == "<init>" ? has_new(c) && yields(c.name)
                              : m.flags.is_static() && !c.flags.is_enum() &&
                                    yields(m.type->returns ? class_of(*m.type->returns) : "")) &&
          is_usable(c, c, m))
        all.insert(taken(c, m));
    for (const Field& f : c.fields)
      if (f.flags.is_public() && f.flags.is_static() && !f.flags.is_synthetic() &&
          yields(class_of(f.type)))
        all.insert(taken(c, f));
    return all;
  }

  void add_producers(const std::string& type) {
    std::vector<const ClassFile*> owners = api_.nest(classfile::top_level(type));
    for (const Producer& p : api_.open_producers(type, package_))
      if (!p.needs_receiver() && std::ranges::count(owners, p.owner) == 0)
        owners.push_back(p.owner);
    for (const ClassFile* owner : owners)
      if (std::set<std::string> more = statics_of(*owner, type); !more.empty())
        all_.producers[type].merge(more);
    if (type == class_) add_instance_factories();
  }

  /// An object of another class may be the only public way to the class. A builder in its own file comes from its static members.
  void add_instance_factories() {
    const std::vector<Producer>& all = api_.open_producers(class_, package_);
    const auto is_public_factory = [&](const Producer& p) {
      return p.method != nullptr && p.method->flags.is_public() && p.yields == class_;
    };
    if (std::ranges::any_of(
            all, [&](const Producer& p) { return is_public_factory(p) && !p.needs_receiver(); }))
      return;
    for (const Producer& p : all)
      if (is_public_factory(p) && is_usable(*p.owner, *p.owner, *p.method) &&
          classfile::top_level(std::string(p.owner->name)) != classfile::top_level(class_)) {
        meet(p.owner->name);
        all_.producers[class_].insert(taken(*p.owner, *p.method));
      }
  }

  Api& api_;
  Api outer_;
  const std::string class_, package_;
  Members all_{};
  std::set<std::string> met_{};
  std::deque<const ClassFile*> waiting_{};
  std::size_t own_types_ = 0;
};

}  // namespace

Members members_around(Api& api, const std::string& of_class) {
  return Collector(api, of_class).all();
}

}  // namespace heapsum::callers
