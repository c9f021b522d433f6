// SPDX-License-Identifier: Apache-2.0
#include "kept.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/base/match.hpp>
#include <heapsum/classfile/signatures.hpp>

#include "java/left_out.hpp"
#include "models/braces.hpp"
#include "models/models.hpp"

namespace heapsum::lower {

namespace {

// Its objects are made by the runtime's code, which makes no two kinds of text; of the input see models/texts/strings.txt.
constexpr std::string_view kMade = "made-here!";

constexpr std::string_view kIsNull = "(p0 = null)";
constexpr std::string_view kIsInInsertionOrder =
    "((p0 = null) or (not ((cast {java/util/LinkedHashMap} p0) $ "
    "{field java/util/LinkedHashMap accessOrder Z})))";

/// What models/texts/kept.txt says of the field, p0, of the object p1.
std::optional<std::string_view> kept_model(const FieldPlace& field) {
  return model(field.owner->name, fmt::format("kept-{}", field.field->name),
               field.field->descriptor);
}

/// Nobody thinks of the map in a set, or of the array in a map, as a step away. Else no set would have an element within the usual --k.
bool is_part(const FieldPlace& field) {
  const std::string name = fmt::format("{}.{}", field.owner->name, field.field->name);
  return name == "java/util/HashSet.map" || name == "java/util/TreeSet.m" ||
         name == "java/util/HashMap.table" || name == "java/util/Hashtable.table" ||
         name == "java/util/concurrent/ConcurrentHashMap.table";
}

/// All keys and values of a hash table are as far away as its first node. The bound on arrays limits their number.
bool is_in_entry(const FieldPlace& field) {
  const std::string& of = field.owner->name;
  return field.field->type.is_reference() &&
         (of == "java/util/HashMap$Node" || of == "java/util/Hashtable$Entry" ||
          of == "java/util/concurrent/ConcurrentHashMap$Node");
}

/// The collection gives it to nobody.
bool is_sole(const FieldPlace& field) {
  if (field.owner->name == "java/io/ByteArrayInputStream") return false;  // the caller's array
  if (field.owner->name == "java/util/Properties") return field.field->name == "map";
  return is_part(field) || (field.field->type.is_array() && kept_model(field));
}

/// Adds the classes that the type names. Returns false if an object of this type may hold any other.
bool add_content_types(classfile::Hierarchy& hierarchy, const classfile::GenericType& type,
                       std::set<std::string>& all) {
  if (type.is_variable || type.is_open || type.name == kObject) return false;
  all.insert(type.name);
  if (!classfile::is_of_the_runtime(type.name))
    return !hierarchy.is_below(type.name, "java/util/Collection") &&
           !hierarchy.is_below(type.name, "java/util/Map");
  const classfile::ClassFile* file = hierarchy.find(type.name).file;
  if (type.arguments.empty())  // a raw type, or an interface that collections may have
    return file != nullptr && !type.name.starts_with("java/util/") && !file->flags.is_interface();
  return std::ranges::all_of(type.arguments, [&](const classfile::GenericType& argument) {
    return add_content_types(hierarchy, argument, all);
  });
}

}  // namespace

std::map<JavaNames::Member, std::set<std::string>> Kept::declared_contents() {
  std::map<JavaNames::Member, std::set<std::string>> all;
  for (const auto& [field, types] : content_types_)
    for (const std::string& type : types) all[field].merge(std::set(classes_.own_subtypes(type)));
  return all;
}

/// In Javalite, of p0, which the field of p1 holds; empty: nothing is known.
std::string Kept::condition(const FieldPlace& field) {
  if (field.field->flags.is_static()) return own_condition(field);
  return classfile::is_of_the_runtime(field.owner->name) ? library_condition(field)
                                                         : own_condition(field);
}

const std::vector<assumptions::Fact>& Kept::facts(const FieldPlace& field) {
  return facts_.of({field.owner->name, field.field}).facts;
}

std::string Kept::own_condition(const FieldPlace& field) {
  using namespace assumptions;
  std::string all = captured_.contains(field.field) ? "(p0 != null)" : "";
  const auto add = [&](std::string one) {
    if (!one.empty()) all = all.empty() ? std::move(one) : fmt::format("({} and {})", all, one);
  };
  for (const Fact& fact : facts(field)) {
    std::string one = std::visit(
        match{[](NotNull) -> std::string { return "(p0 != null)"; },
              [&](const ClassAmong& among) { return held(among.classes); },
              [&](const LengthAmong& among) { return length(among.lengths); },
              [&](Apart apart) {
                return fmt::format("((p0 = null) or (p0 != (p1 $ {})))",
                                   seen({field.owner, apart.other}));
              },
              [&](const Constructed& checked) { return accepted(*field.owner, checked.condition); },
              [&](Older) { return ages_.condition(field); },
              [&](InInsertionOrder) { return resolved(kIsInInsertionOrder); },
              [](const HoldsLambda&) { return std::string(); },
              [](const Invariant&) { return std::string(); },
              [](WithoutNull) { return std::string(); }},
        fact.predicate);
    if (!one.empty()) remarks_.assume(fact);
    add(std::move(one));
  }
  add(first_.condition(field));
  return all;
}

/// An input may hold whatever the program stores in the field.
void Kept::note_held(const FieldPlace& field) {
  const assumptions::FieldName name{field.owner->name, field.field};
  const assumptions::FieldFacts& known = facts_.of(name);
  if (!facts_.may_be_input(name)) return;
  if (field.field->type.is_reference() && !classfile::is_of_the_runtime(name.owner) &&
      !field.owner->is_made() && std::ranges::count(input_fields_, name) == 0)
    input_fields_.push_back(name);
  const JavaNames::Member member{name.owner, std::string(field.field->name)};
  if (field.field->signature && !classfile::is_of_the_runtime(name.owner) &&
      classfile::is_of_the_runtime(field.field->type.class_name)) {
    const auto type = classfile::Signatures(*field.field->signature).whole();
    if (std::set<std::string> types; type && add_content_types(hierarchy_, *type, types))
      content_types_[member] = std::move(types);
  }
  if (known.is_confined) confined_.insert(member);
  if (known.may_contain_itself) self_containing_.insert(member);
  if (known.is_unmodelled && !has_view(field)) unmodelled_.insert(name);
}

/// What constructors make sure of together. It is assumed once of an object: it is about fields that never change.
std::string Kept::accepted(const Klass& of, const std::string& condition) {
  const std::string in = classes_.home(of.name).name;
  const std::string key = fmt::format("accepted {}", of.name);
  const std::string written = methods_.name(key, {fmt::format("accepted-in-{}", in)});
  if (asked_.insert(key).second) {
    const std::string seen = fields_.added(of.name, fmt::format("accepted-in-{}!", in), "Z", false);
    methods_.add_function(of.name, written, {type_named(of.name)}, "bool",
                          fmt::format("(if (p0 $ {0}) true else (begin (p0 $ {0} := true) {1}))",
                                      seen, resolved(condition)));
  }
  return fmt::format("({} @ {} p1)", in, written);
}

/// What the field was seen to hold last; null where nothing has read it.
std::string Kept::seen(const FieldPlace& field) {
  return fields_.added(field.owner->name,
                       fmt::format("seen-in-{}!", member_name(field.field->name)),
                       std::string(field.field->descriptor), false);
}

std::string Kept::held(const std::set<std::string>& made) {
  if (std::ranges::any_of(
          made, [&](const std::string& name) { return !classes_.wrong_class(name).empty(); }))
    return {};
  std::string all = "(p0 = null)";
  for (const std::string& name : made) {
    const bool is_of_objects = name.starts_with("[L") || name.starts_with("[[");
    all = fmt::format("({} or {})", all,
                      is_of_objects
                          ? fmt::format("({} p0)", arrays_.is_exactly(name))
                          : fmt::format("(p0 instanceof {})", classes_.type_name(object(name))));
  }
  return all;
}

std::string Kept::length(const std::set<std::int32_t>& lengths) {
  if (*lengths.rbegin() > assumptions::kLongestInputArray) return {};
  lengths_.insert(lengths.begin(), lengths.end());
  std::string all;
  for (const std::int32_t n : lengths)
    all = all.empty() ? fmt::format("((p0 $ length) = {})", n)
                      : fmt::format("({} or ((p0 $ length) = {}))", all, n);
  return all.empty() ? all : fmt::format("((p0 = null) or {})", all);
}

void Kept::note_part(const std::optional<FieldPlace>& field) {
  if (!field || !(is_sole(*field) || is_in_entry(*field))) return;
  const std::string name = fields_.field(*field).name;
  for (syntax::Field& f : classes_.home(field->owner->name).fields)
    if (f.name == name) {
      f.is_part = is_part(*field) || is_in_entry(*field);
      f.is_sole = is_sole(*field) && are_collections_built();
    }
}

/// A text of models/texts/kept.txt, or of an assumptions::Constructed.
std::string Kept::resolved(std::string_view text) {
  return with_names(text, [&](const std::vector<std::string>& words) {
    if (words[0] == "field" && !words[1].starts_with('#'))
      note_part(hierarchy_.field(words[1], words[2], words[3]));
    if (words[0] == "rows") return are_rows(words[1]);
    if (words[0] == "late") {
      late_.emplace(words[1], words[2]);
      return methods_.name("late " + words[1], {words[1]});
    }
    if (words[0] != "call") return fields_.named(words);
    return methods_.of_model(fmt::format("kept {}.{}{}", words[1], words[2], words[3]),
                             {words[1], words[2], words[3]},
                             [&](std::string_view body) { return resolved(body); });
  });
}

/// A static method that takes an array of arrays, an index and a length: the rows from there on are so long, and each is another.
std::string Kept::are_rows(const std::string& descriptor) {
  const std::string of(kObject), in = classes_.home(of).name;
  const auto name = [&](const std::string& what) {
    return methods_.name(fmt::format("{} {}", what, descriptor), {what});
  };
  const std::string written = name("are-rows"), differs = name("is-another-row");
  const std::string call = fmt::format("{} @ {}", in, written);
  if (!asked_.insert("rows " + descriptor).second) return call;
  const std::vector<classfile::FieldType> type{type_named(descriptor), {}, {}};
  methods_.add_function(
      of, written, type, "bool",
      fmt::format("(if (p1 >= (p0 $ length)) true else (and ((p0 at p1) != null)"
                  " (((p0 at p1) $ length) = p2) ({} @ {} p0 p1 (p1 - 1)) ({} p0 (p1 + 1) p2)))",
                  in, differs, call));
  methods_.add_function(
      of, differs, type, "bool",
      fmt::format(
          "(if (p2 < 0) true else (and ((p0 at p1) != (p0 at p2)) ({} @ {} p0 p1 (p2 - 1))))", in,
          differs));
  return call;
}

std::string Kept::library_condition(const FieldPlace& field) {
  if (is_library_raw_) return {};
  if (is_only_made(*field.owner))
    return fmt::format("(unsupported \"a {} of the input\")",
                       classfile::java_name(field.owner->name));
  const auto text = kept_model(field);
  if (!text) return {};
  remarks_.trust(assumptions::Trust::jdk_objects,
                 field.owner->name.substr(field.owner->name.rfind('/') + 1));
  const bool is_always_null = text->substr(text->find_first_not_of(" \n")).starts_with(kIsNull);
  if (field.field->type.is_reference() && !is_always_null) fields_.is_kept(field);
  note_part(field);
  if (is_always_null)  // until the path caches a view there
    return fmt::format(
        "((p1 $ {0}) or ((p1 $ {0} := true) and {1}))",
        fields_.added(field.owner->name,
                      fmt::format("has-read-{}-{}!", classes_.home(field.owner->name).name,
                                  field.field->name),
                      "Z", false),
        kIsNull);
  const std::string said = resolved(*text);
  constexpr std::string_view kObjects = "[Ljava/lang/Object;";
  return field.field->descriptor != kObjects
             ? said
             : fmt::format("({} and ({} p0))", said, arrays_.is_exactly(std::string(kObjects)));
}

/// Gives p0 back.
std::string Kept::checked(const FieldPlace& field) {
  const std::string kept = condition(field);
  if (kept.empty()) return {};
  if (field.field->flags.is_static()) return fmt::format("(begin (assume {}) p0)", kept);
  const bool is_apart = std::ranges::any_of(facts(field), [](const assumptions::Fact& fact) {
    return std::holds_alternative<assumptions::Apart>(fact.predicate);
  });
  const std::string remembered = is_apart ? fmt::format("(p1 $ {} := p0) ", seen(field)) : "";
  return fmt::format("(begin (assume ((p1 $ {}) or {})) {}p0)", made_here(*field.owner), kept,
                     remembered);
}

/// Of an object of the input, the lambda is made where it is read first.
std::string Kept::with_lambda(const FieldPlace& field, const LambdaSite& site) {
  const Klass& k = *lambda_klass(hierarchy_, site);
  const classfile::MethodRef& target = *std::get<LambdaTypes>(lambda_types(site)).target;
  const bool has_object = !site.site.type->parameters.empty();
  lambdas_.push_back({{field.owner->name, std::string(field.field->name)},
                      {std::string(target.owner.name), std::string(target.name)},
                      std::string(target.descriptor),
                      has_object});
  const std::string constructor =
      methods_.request_constructor({&k, &k.file->methods.front()}, k.name).name;
  return fmt::format(
      "(if (p1 $ {0}) p0 else (begin (assume (p0 = null)) (if ((p1 $ {1}) = null) (p1 $ {1} := "
      "((new {2}) @ {3} {4})) else null) (p1 $ {1})))",
      made_here(*field.owner), seen(field), classes_.home(k.name).name, constructor,
      has_object ? "p1" : "");
}

bool Kept::has_view(const FieldPlace& field) {
  return builds_views_ && facts_.of({field.owner->name, field.field}).view_factory;
}

std::string Kept::is_replaced(const FieldPlace& field) {
  return fields_.added(field.owner->name,
                       fmt::format("is-replaced-{}-of-{}!", member_name(field.field->name),
                                   classes_.home(field.owner->name).name),
                       "Z", false);
}

std::string Kept::replaced(const FieldPlace& field, const std::string& variable) {
  return has_view(field) ? fmt::format("({} $ {} := true)", variable, is_replaced(field)) : "";
}

Kept::ViewFields Kept::view_fields(const FieldPlace& field) {
  const std::string &of = field.owner->name, descriptor(field.field->descriptor);
  const std::string name =
      fmt::format("{}-of-{}", member_name(field.field->name), classes_.home(of).name);
  return {fields_.added(of, "is-view-" + name, "Z", false),
          fields_.added(of, fmt::format("view-{}!", name), descriptor, false)};
}

/// The holder is no object of the input, so a static field of the input says whether it has a view.
std::string Kept::view_left_in(const assumptions::Path& cell) {
  const FieldPlace field = fields_.place_of(cell.back());
  if (!has_view(field)) return {};
  const std::string& of = field.owner->name;
  const std::string flag = fmt::format("is-view-{}-in-{}", member_name(member_of(cell).name),
                                       classes_.home(cell[0].owner).name);
  const auto [is_view, view] = view_fields(field);
  const std::string input = fields_.named({"input", of, flag, "Z"});
  return fmt::format("(it $ {} := ({} $ {})) (it $ {} := null) (it $ {} := false) ", is_view,
                     classes_.home(of).name, input, view, is_replaced(field));
}

/// The input has the collection, and says whether the field holds a view of it. The JDK's factory builds that view once.
std::string Kept::with_view(const FieldPlace& field) {
  const std::string& of = field.owner->name;
  const assumptions::Factory& by = facts_.of({of, field.field}).view_factory.value();
  const Member factory =
      methods_.request(hierarchy_.method(by.owner, by.name, by.descriptor).value());
  const std::string assumed = checked(field), is_made = made_here(*field.owner);
  const auto [is_view, view] = view_fields(field);
  return fmt::format(
      "(begin {0} (if (or (p1 $ {1}) (p1 $ {6}) (p0 = null) (not (p1 $ {2}))) p0 else (if ((p1 $ "
      "{3}) != "
      "null) (p1 $ {3}) else (p1 $ {3} := ({4} @ {5} p0)))))",
      assumed, is_made, is_view, view, factory.owner, factory.name, is_replaced(field));
}

bool Kept::may_have_facts(const FieldPlace& field) {
  return !classfile::is_of_the_runtime(field.owner->name) || is_only_made(*field.owner) ||
         kept_model(field);
}

std::optional<Member> Kept::read(const FieldPlace& field) {
  const bool is_static = field.field->flags.is_static();
  if (has_input_) note_held(field);
  if (!has_input_ || (is_static && !first_.knows(field) && facts(field).empty())) return {};
  const std::string& of = field.owner->name;
  const std::string key = fmt::format("kept {}.{}", of, field.field->name);
  const std::string in = classes_.home(of).name;
  const std::string wish = fmt::format("kept-in-{}-{}", in, member_name(field.field->name));
  if (asked_.contains(key)) return Member{in, methods_.name(key, {wish}), {}};
  const auto site = fields_.lambda_in(field);
  const std::string body = site              ? with_lambda(field, *site)
                           : has_view(field) ? with_view(field)
                                             : checked(field);
  if (body.empty()) return {};
  asked_.insert(key);
  const std::string written = methods_.name(key, {wish});
  if (!is_static && !is_only_made(*field.owner))
    readers_[{in, fields_.field(field).name}] = written;
  std::vector type{field.field->type};
  if (!is_static) type.push_back(type_named(of));
  methods_.add_function(of, written, type, classes_.type_name(field.field->type), body);
  return Member{in, written, {}};
}

/// A boolean that is false in each object of the input.
std::string Kept::made_here(const Klass& of) {
  if (of.name == kString) return fields_.added(of.name, std::string(kMade), "Z", false);
  return fields_.added(of.name, fmt::format("made-as-{}!", classes_.home(of.name).name), "Z",
                       false);
}

std::string Kept::begun(const Klass& of) {
  const bool is_string = of.name == kString;
  if (!has_input_ && !is_string) return {};
  const bool is_of_runtime = classfile::is_of_the_runtime(of.name);
  const bool keeps = is_string || std::ranges::any_of(of.file->fields, [&](const auto& f) {
                       const FieldPlace field{&of, &f};
                       return is_of_runtime
                                  ? !is_library_raw_ && (is_only_made(of) || kept_model(field))
                                  : !facts(field).empty() || first_.knows(field) || has_view(field);
                     });
  return keeps ? fmt::format("(this $ {} := true)", made_here(of)) : std::string{};
}

std::string Kept::as_input(const Klass& of) {
  std::string all;
  for (const classfile::Field& f : of.file->fields) {
    if (fields_.lambda_in({&of, &f})) return {};  // an input has null there
    if (const std::string mark = f.flags.is_static() ? "" : first_.mark({&of, &f}); !mark.empty())
      all += fmt::format("(it $ {} := false) ", mark);
  }
  return begun(of).empty() ? all : fmt::format("{}(it $ {} := false) ", all, made_here(of));
}

}  // namespace heapsum::lower
