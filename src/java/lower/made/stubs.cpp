// SPDX-License-Identifier: Apache-2.0
#include "stubs.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/classfile/read.hpp>
#include <heapsum/syntax/standard.hpp>

#include "java/answer_list.hpp"
#include "java/left_out.hpp"

namespace heapsum::lower {

namespace {

using classfile::FieldType;
using classfile::Method;

constexpr std::string_view kIterator = "java/util/Iterator";

/// Where a class of a program may be: not beside those of the runtime.
std::string package_for(const std::string& name) {
  return classfile::is_of_the_runtime(name) ? "" : name.substr(0, name.rfind('/') + 1);
}

/// What an object below the type has to have, and its class would have to say.
std::vector<const Method*> without_body(Hierarchy& hierarchy, const Klass& k) {
  std::vector<const Method*> all;
  for (const Klass* c : hierarchy.above_of(k.name)) {
    if (c->file == nullptr) continue;
    for (const Method& m : c->file->methods) {
      const auto is_same = [&](const Method* other) {
        return other->name == m.name && other->descriptor == m.descriptor;
      };
      const auto place = hierarchy.method(k.name, m.name, m.descriptor);
      const bool is_open = place && place->method->flags.is_abstract();
      const bool is_of_object = c->is_interface() && hierarchy.is_of_object(m.name, m.descriptor);
      if (is_open && !is_of_object && std::ranges::none_of(all, is_same)) all.push_back(&m);
    }
  }
  return all;
}

/// The descriptor of what its contract became (src/java/jml/made/mock.cpp): it takes the answer too. Empty: there is none.
std::string mock_of(Hierarchy& hierarchy, const Klass& k, const Method& m) {
  std::string descriptor(m.descriptor);
  if (m.type->returns) descriptor.insert(descriptor.find(')'), descriptor_of(*m.type->returns));
  return hierarchy.method(k.name, fmt::format("{}$mock", m.name), descriptor) ? descriptor : "";
}

/// Its methods have no code: Stubs::text is what they do.
std::unique_ptr<MadeClass> stub_class(const Klass& k, const JavaNames::Stub& stub,
                                      const std::vector<const Method*>& methods) {
  auto made =
      made_class(*k.file, stub.name, stub.of_interface ? kObject : std::string_view(k.name));
  Pool pool(*made);
  if (stub.of_interface) made->file.interfaces.emplace_back(k.name);
  for (const JavaNames::Answer& a : stub.answers)
    if (!a.field.empty()) add_public_field(*made, pool, a.field, fmt::format("L{};", a.list));
  for (const Method* m : methods)
    made->file.methods.push_back(
        {{kMadePublic}, m->name, m->descriptor, m->type, classfile::Code{}});
  pool.finish();
  return made;
}

}  // namespace

std::string Stubs::free_class(std::string wish) {
  for (std::string name = wish;; name += '_')
    if (hierarchy_.find(name).missing) return name;
}

const std::string& Stubs::make_lawful(const Klass& k) {
  const auto& [name, bytes, source] = lawful_.at(k.name);
  auto made = std::make_unique<MadeClass>();
  made->file =
      classfile::read_class(std::vector<std::uint8_t>(bytes.begin(), bytes.end()), "").value();
  classes_.reach(hierarchy_.add(std::move(made)).name);
  stubs_.push_back(
      {std::string(name), k.name, true, {}, false, std::string(bytes), std::string(source)});
  return stubs_.back().name;
}

const std::string& Stubs::make_stub(const Klass& k) {
  if (lawful_.contains(k.name)) return make_lawful(k);
  const std::vector<const Method*> methods = without_body(hierarchy_, k);
  const std::string wished = package_for(k.name) + classfile::simple_name(k.name) + "Stub";
  JavaNames::Stub stub{free_class(wished), k.name, k.is_interface(), {}};
  for (const Method* m : methods) {
    stub.answers.push_back({std::string(m->name), std::string(m->descriptor)});
    JavaNames::Answer& a = stub.answers.back();
    a.mock = mock_of(hierarchy_, k, *m);
    if (!m->type->returns) continue;
    const auto overloads = std::ranges::count(stub.answers, a.method, &JavaNames::Answer::method);
    a.field = overloads == 1 ? a.method : fmt::format("{}{}", a.method, overloads);
    // Clauses ask a mock many times: its list is a stream, which no bound cuts.
    a.list = fmt::format("{}-{}{}", stub.name, a.field, a.mock.empty() ? "" : "?");
    hierarchy_.add(answer_list(*k.file, a.list, *m->type->returns));
    classes_.reach(a.list).as.never_as.emplace_back(syntax::kObject);
  }
  hierarchy_.add(stub_class(k, stub, methods));
  classes_.reach(stub.name);
  stubs_.push_back(std::move(stub));
  return stubs_.back().name;
}

std::string Stubs::with_objects(const std::string& name) {
  const Klass& k = hierarchy_.find(name);
  if (!k.is_abstract()) return name;
  return is_on_ && can_have_stub(k) ? make_stub(k) : std::string{};
}

/// Of the runtime's types only these have stubs: what the others promise is too much for answers of any kind. And its
/// own classes are not all that there are of them.
bool Stubs::is_answering(const Klass& k) {
  return !is_about_runtime_ && k.is_interface() && classfile::is_of_the_runtime(k.name) &&
         k.file->flags.is_public() &&
         (k.name == kIterator || without_body(hierarchy_, k).size() == 1);
}

bool Stubs::can_have_stub(const Klass& k) {
  return k.file != nullptr && k.is_abstract() && !k.file->flags.is_annotation() &&
         k.file->permitted_subclasses.empty() && k.super != "java/lang/Enum" &&
         !is_left_out(hierarchy_, k);
}

bool Stubs::wants_stub(const Klass& k) {
  if (!can_have_stub(k)) return false;
  if (lawful_.contains(k.name)) return !has_stub(k.name);
  const bool is_of_runtime = classfile::is_of_the_runtime(k.name);
  // No caller's iterator() returns null, so an Iterable has usual classes instead.
  if (is_of_runtime && (!is_answering(k) || k.name == "java/lang/Iterable")) return false;
  const bool may_be_given = asked_types_.contains(k.name) || fields_.own_types().contains(k.name);
  if (k.name == kIterator && !may_be_given) return false;  // the runtime's classes make their own
  return std::ranges::none_of(classes_.order(), [&](const std::string& c) {
    return !(is_of_runtime && classfile::is_of_the_runtime(c)) && hierarchy_.is_below(c, k.name) &&
           !hierarchy_.find(c).is_abstract() && !(may_be_given && hierarchy_.find(c).is_lambda()) &&
           !classes_.is_opaque(c);
  });
}

void Stubs::may_be_given(const std::string& type) {
  if (const FieldType t = type_named(type); !t.class_name.empty())
    asked_types_.emplace(t.class_name);
}

bool Stubs::has_stub(const std::string& type) const {
  return std::ranges::count(stubs_, type, &JavaNames::Stub::of) > 0;
}

void Stubs::make_other(const Klass& k) {
  JavaNames::Stub stub{
      free_class("Other" + classfile::simple_name(k.name)), k.name, k.is_interface(), {}, true};
  for (const Method* m : without_body(hierarchy_, k))
    stub.answers.push_back({std::string(m->name), std::string(m->descriptor)});
  hierarchy_.add(stub_class(k, stub, {}));
  Classes::Reached& other = classes_.reach(stub.name);
  other.is_opaque = true;
  // Only a parameter or a cast relates the type to values of a wider one.
  for (const Klass* above : hierarchy_.above_of(k.name))
    if (above != &k && !asked_types_.contains(k.name))
      other.as.never_as.push_back(classes_.reach(above->name).as.name);
  if (!asked_types_.contains(k.name)) other.as.never_as.emplace_back(syntax::kObject);
  stubs_.push_back(std::move(stub));
}

std::set<std::string> Stubs::types_without_stub() {
  std::set<std::string> all = asked_types_;
  for (const std::string& type : fields_.types())
    if (fields_.own_types().contains(type) || is_stubbed(hierarchy_.find(type))) all.insert(type);
  for (const JavaNames::Stub& stub : stubs_)
    if (!stub.is_opaque) all.erase(stub.of);
  std::erase_if(all, [&](const auto& t) { return t == kObject || wants_stub(hierarchy_.find(t)); });
  return all;
}

bool Stubs::add() {
  if (!is_on_) return false;
  bool more = false;
  std::set<std::string> types = asked_types_;
  types.insert(fields_.types().begin(), fields_.types().end());
  for (const std::string& type : types) {
    const Klass& k = hierarchy_.find(type);
    if (!wants_stub(k)) continue;
    make_stub(k);
    more = true;
  }
  return more;
}

void Stubs::stand_for_lambdas() {
  for (const JavaNames::Stub& stub : stubs_)
    for (const std::string& name : std::vector<std::string>(classes_.order()))
      if (!stub.is_opaque && hierarchy_.find(name).is_lambda() &&
          hierarchy_.is_below(name, stub.of))
        classes_.home(name).never_as.push_back(classes_.home(stub.of).name);
}

std::vector<JavaNames::Stub> Stubs::asked() const {
  std::vector<JavaNames::Stub> all = stubs_;
  for (JavaNames::Stub& stub : all)
    for (JavaNames::Answer& a : stub.answers)
      if (fields_.known(stub.name, a.field).empty()) a.field = a.list = {};
  return all;
}

std::optional<std::string> Stubs::text(const MethodPlace& place) {
  const auto stub = std::ranges::find(stubs_, place.owner->name, &JavaNames::Stub::name);
  if (stub == stubs_.end() || !stub->bytes.empty()) return {};
  const auto answer = std::ranges::find_if(stub->answers, [&](const JavaNames::Answer& a) {
    return a.method == place.method->name && a.descriptor == place.method->descriptor;
  });
  const auto mocked = [&](const std::string& value) {
    if (answer->mock.empty()) return value.empty() ? "true" : value;
    std::string call =
        fmt::format("(this @ {{call {} {}$mock {}}}", stub->of, answer->method, answer->mock);
    for (std::size_t i = 0; i < place.method->type->parameters.size(); ++i)
      call += fmt::format(" p{}", i);
    return fmt::format("{} {})", call, value);
  };
  if (answer->field.empty()) return mocked("");
  const FieldType& type = *place.method->type->returns;
  const auto constant =
      type.is_reference() && !type.is_array() ? shared_.constant_for(name_of(type)) : std::nullopt;
  const std::string list =
      fmt::format("(this $ {{field {} {} L{};}})", stub->name, answer->field, answer->list);
  return fmt::format(
      "(begin (assume ({0} != null)) (var {1} answer := ({0} $ {{field {2} {3} {4}}}) in (begin "
      "(this $ {{field {5} {6} L{2};}} := ({0} $ {{field {2} {7} L{2};}})) {8})))",
      list, classes_.type_name(type), answer->list, kAnswerValue, descriptor_of(type), stub->name,
      answer->field, kAnswerNext,
      mocked(constant ? fmt::format("({} @ {} answer)", constant->owner, constant->name)
                      : "answer"));
}

}  // namespace heapsum::lower
