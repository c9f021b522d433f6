// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <map>
#include <utility>

#include <heapsum/classfile/bytecode.hpp>

#include "planner.hpp"
#include "recipes.hpp"

namespace heapsum::drivers {

using classfile::ClassFile;
using classfile::Method;
using classfile::Opcode;

namespace {

constexpr unsigned kDeepestObject = 3;
constexpr std::size_t kProducersTried = 10, kProducersOfInput = 4, kProducersOfSample = 8;
constexpr std::size_t kStepsOfInput = 8, kStepsOfPart = 3, kOverloadsOfStep = 2;
constexpr std::size_t kMostSetters = 12, kMostSampledObjects = 200;

bool intersect(const std::set<std::string_view>& a, const std::set<std::string_view>& b) {
  return std::ranges::any_of(a, [&](std::string_view name) { return b.contains(name); });
}

bool is_assigned_by(const ClassFile& c, const classfile::Field& f) {
  return std::ranges::any_of(c.methods, [&](const Method& m) {
    return m.code && std::ranges::any_of(m.code->instructions, [&](const auto& i) {
             return i.opcode == classfile::Opcode::putfield && field_of(c, i).name == f.name;
           });
  });
}

/// An abstract method has no code that tells, so its type has to.
bool may_change(const Method& m) {
  return m.flags.is_abstract() && !m.type->parameters.empty() && m.name != "equals" &&
         (!m.type->returns || m.type->returns->kind == classfile::TypeKind::boolean ||
          m.type->parameters.size() > 1);
}

/// The JDK's factories without arguments return the time, a random value or the machine's settings.
bool is_repeatable(const Producer& p) {
  return !classfile::is_of_the_runtime(p.owner->name) || p.method == nullptr ||
         p.method->name == "<init>" ||
         (p.method->name != "now" && !p.method->type->parameters.empty());
}

/// Such a producer adds no choices to a script, so a sample can have many.
bool has_no_arguments(const Producer* p) {
  return p->method == nullptr ||
         (p->method->flags.is_static() && p->method->type->parameters.empty());
}

}  // namespace

bool Planner::in_prefix(const ScriptBuilder::Option& option) {
  return is_sampled() ? builder_.in_prefix(option) : option();
}

std::vector<const Producer*> Planner::producers_of(const std::string& type, Effort effort) {
  const bool is_receiver = effort.depth == 0 && type == wish_.owner;
  std::vector<const Producer*> all;
  for (const Producer& p : api_.open_producers(type, package_))
    if (is_receiver ? !overrides_entry(p) : is_repeatable(p)) all.push_back(&p);
  std::erase_if(all, [&](const Producer* p) {
    if (wish_.is_test && is_newer_than_java_8(*p)) return true;
    const bool is_factory = p->method != nullptr && p->method->type->returns;
    return wanted_.name == type &&
           contradicts(api_,
                       is_factory ? result_type(*p->owner, *p->method, {}) : ValueType{p->yields},
                       wanted_);
  });
  // A test or law that changed a shared constant would disturb the others. An enum has no other objects to test.
  const auto is_constant = [](const Producer* p) { return p->method == nullptr; };
  const auto is_setter = [](const Member& m) { return !m.method->type->returns; };
  if (((wish_.is_test && !api_.find(type)->flags.is_enum()) || wish_.law) &&
      !std::ranges::all_of(all, is_constant) && std::ranges::any_of(all, is_constant) &&
      std::ranges::any_of(changing_methods(*api_.find(type)), is_setter))
    std::erase_if(all, is_constant);
  if (effort.depth < 2) shuffle(all, 1);
  const std::size_t most = (effort.depth < 2 ? kProducersTried : 2) * (is_sampled() ? 2 : 1);
  all.resize(std::min(all.size(), most));
  std::ranges::stable_partition(all, [&](const Producer* p) {
    return p->needs_receiver() || !takes_raw_parts({p->owner, p->method}, type);
  });
  return all;
}

Planner::Value Planner::object(const std::string& type, Effort effort) {
  if (effort.depth > kDeepestObject || !api_.is_named(type, package_) ||
      (is_sampled() && effort.depth > 0 && ++objects_ > kMostSampledObjects))
    return {};
  const std::size_t slot = variable(Slot::Kind::variable, {type});
  std::vector<ScriptBuilder::Option> options;
  bool has_direct = false;  // a producer that needs no other object as its receiver
  bool has_whole = false;   // such a producer that takes no raw parts
  const bool takes_all = is_sampled() && effort.depth == 0;
  const std::vector<const Producer*> producers = producers_of(type, effort);
  options.reserve(producers.size());
  for (const Producer* p : producers)
    options.emplace_back([&, p] {
      const bool is_raw = takes_raw_parts({p->owner, p->method}, type);
      const bool is_needless =
          p->needs_receiver() ? has_direct && (is_raw || !takes_all) : is_raw && has_whole;
      if (is_needless || !produce(*p, slot, effort.inner())) return false;
      has_direct |= !p->needs_receiver();
      has_whole |= !p->needs_receiver() && !is_raw;
      return true;
    });
  std::size_t most = effort.depth == 1 ? 2 : 1;
  if (effort.depth == 0) most = is_sampled() ? kProducersOfSample : kProducersOfInput;
  if (api_.find(type)->flags.is_enum()) most = kProducersTried;
  if (is_sampled())
    most = std::max<std::size_t>(most, std::ranges::count_if(producers, has_no_arguments));
  Value built;
  in_prefix([&] {
    if (builder_.choose(options, most)) built = derived({type, builder_.use(slot)}, effort);
    return built.has_value();
  });
  return built;
}

bool Planner::produce(const Producer& producer, std::size_t slot, Effort effort) {
  const std::string owner(producer.owner->name);
  const Member member{producer.owner, producer.method};
  const std::size_t calls = is_sampled() ? std::min<std::size_t>(wish_.calls, 2) : wish_.calls;
  Value made;
  if (producer.method == nullptr) {
    made = static_field(*producer.owner, *producer.field);
  } else if (!producer.needs_receiver()) {
    if (producer.owner->flags.is_enum() && producer.method->name == "valueOf") return false;
    made = call(member, {owner}, effort);
  } else if (keeper_ && api_.hierarchy().is_below(keeper_->type, owner)) {
    made = call(member, Object(*keeper_), effort);
  } else if (const Value on = changed_object(owner, {effort.depth, calls})) {
    if (producer.method->type->parameters.empty()) fill_builder({owner, *on}, effort);
    made = call(member, {owner, *on}, effort);
  }
  if (!made) return false;
  builder_.add(Statement::Kind::assignment, *made, slot);
  if (made->code.back().opcode != Opcode::invokespecial)
    builder_.add(Statement::Kind::condition, builder_.use(slot));
  return true;
}

/// A builder may require any of its fields, so one option sets them all. A sample can leave out each.
void Planner::fill_builder(const Object& builder, Effort effort) {
  const auto set_all = [&] {
    std::set<std::string_view> names;
    for (const Member& setter : changing_methods(*api_.find(builder.type))) {
      const Method& m = *setter.method;
      if (m.flags.is_static() || m.type->parameters.empty() || !m.type->returns ||
          m.type->returns->class_name != setter.owner->name || names.contains(m.name) ||
          names.size() == kMostSetters || builder_.is_crowded())
        continue;
      const auto set = [&] {
        const Value made = call(setter, builder, effort.inner());
        if (!made) return false;
        builder_.add(Statement::Kind::action, *made);
        names.insert(m.name);
        return true;
      };
      if (is_sampled())
        builder_.choose({[] { return true; }, set, set}, 3);
      else
        builder_.choose({set}, 1);
    }
    return !names.empty();
  };
  builder_.choose({[] { return true; }, set_all}, 2);
}

/// Returns the object, or another that one of its methods returns: calls do not change an immutable object.
Planner::Value Planner::derived(const Object& object, Effort effort) {
  if (!is_sampled() || effort.depth > 0 || effort.calls < 2) return object.value;
  std::vector<Member> methods;
  for (const Producer& p : api_.producers(object.type))
    if (p.needs_receiver() && p.owner->name == object.type &&
        !(wish_.is_test && is_newer_than_java_8(p)) && api_.is_open(*p.owner, *p.method, package_))
      methods.push_back({p.owner, p.method});
  shuffle(methods, 0);
  methods.resize(std::min(methods.size(), kStepsOfPart));
  Alternatives alternatives{[&] { return object.value; }};
  for (const Member& method : methods)
    alternatives.emplace_back([&] {
      Value made = call(method, object, effort.inner());
      if (!made) return made;
      made = named({object.type}, *made);
      builder_.add(Statement::Kind::condition, *made);
      return made;
    });
  return one_of({object.type}, alternatives);
}

/// An object under construction is offered again only to code that expects cycles: a walk over a tree need not end on one.
Planner::Value Planner::changed_object(const std::string& type, Effort effort) {
  const bool is_linked = std::ranges::count(around_, type, &Object::type) > 0;
  const bool is_shared = !is_linked && effort.depth == around_.size() && effort.depth < 2;
  const auto fresh = [&] {
    Value built = object(type, effort);
    if (!built) return built;
    in_prefix([&] {
      change({type, *built}, effort);
      return true;
    });
    if (is_shared) remember({type, *built});
    return built;
  };
  Alternatives alternatives{fresh};
  if (api_.access() == Access::package || use_of_entry().expects_cycles)
    for (const Object& other : around_)
      if (other.type == type && !other.value.code.empty())
        alternatives.emplace_back([value = other.value] { return value; });
  for (const auto& [other, slots] : earlier_)
    if (is_shared && api_.hierarchy().is_below(other, type) &&
        !(wanted_.name == type && contradicts(api_, {other}, wanted_)))
      for (const std::size_t slot : slots)
        alternatives.emplace_back([this, slot] {
          builder_.add(Statement::Kind::condition, builder_.use(slot));
          return builder_.use(slot);
        });
  return one_of({type}, alternatives);
}

/// Later calls of a sample may take the last two objects of each type as arguments. The objects of a law share nothing.
void Planner::remember(const Object& object) {
  if (!is_sampled() || wish_.law) return;
  std::vector<std::size_t>& slots = earlier_[object.type];
  if (slots.size() < 2) slots.push_back(variable(Slot::Kind::expression, {object.type}));
  if (slots.size() == 2)
    builder_.add(Statement::Kind::assignment, builder_.use(slots[0]), slots[1]);
  builder_.add(Statement::Kind::assignment, object.value, slots[0]);
}

/// The first object that can be changed gets all the calls. The others, and those of a sample, get any number up to that.
void Planner::change(const Object& object, Effort effort) {
  if (effort.calls == 0 || (wish_.is_repeated && has_steps_)) return;
  std::vector<Member> steps = steps_of(object.type);
  if (object.value.code.empty())
    std::erase_if(
        steps, [](const Member& s) { return s.method == nullptr || !s.method->flags.is_static(); });
  // The runs of a sample share their static fields.
  if (is_sampled())
    std::erase_if(
        steps, [](const Member& s) { return s.method != nullptr && s.method->flags.is_static(); });
  if (steps.empty()) return;
  const bool is_first = !std::exchange(has_steps_, true) || (is_sampled() && effort.depth == 0);
  const std::size_t calls = is_first ? effort.calls : std::min<std::size_t>(effort.calls, 2);
  around_.push_back(object);
  for (std::size_t n = 0; n < calls && (is_first || !builder_.is_crowded()); ++n) {
    std::vector<ScriptBuilder::Option> options;
    if (!is_first || is_sampled()) options.emplace_back([] { return true; });
    shuffle(steps, 0);
    const std::size_t rest = is_sampled() ? std::min<std::size_t>(calls - n - 1, 1) : calls - n - 1;
    for (const Member& step : steps)
      options.emplace_back([&] { return add_step(object, step, {effort.depth + 1, rest}); });
    const auto choose = [&] {
      return builder_.choose(options, effort.depth == 0 ? kStepsOfInput : kStepsOfPart + 1);
    };
    if (!(n + 1 < calls ? in_prefix(choose) : choose()) && is_first) has_steps_ = false;
  }
  around_.pop_back();
}

bool Planner::add_step(const Object& object, const Member& step, Effort effort) {
  if (step.method == nullptr) return !wish_.is_repeated && assign_field(object, step, effort);
  if (wish_.is_repeated && !is_repeatable_step(object, *step.method)) return false;
  // The first call of a loop may remove the node that it gets, and the second would then break a correct structure.
  if (wish_.is_repeated && wish_.law == Law::checker &&
      std::ranges::any_of(parameter_types(*step.owner, *step.method, {}),
                          [&](const ValueType& t) { return needs_own_handle(step, object, t); }))
    return false;
  is_in_loop_ = wish_.is_repeated;
  const Value made = call(step, object, effort);
  is_in_loop_ = false;
  if (!made) return false;
  if (wish_.is_careful) require_element(object, *step.method);
  const auto& returns = step.method->type->returns;
  const std::string result(returns && !returns->is_array() ? returns->class_name : "");
  if (wish_.is_repeated)
    builder_.repeat(*made);
  else if (is_sampled() && !result.empty() && !classfile::is_of_the_runtime(result) &&
           api_.is_named(result, package_) && !api_.hierarchy().is_below(object.type, result))
    remember({result, named({result}, *made)});
  else
    builder_.add(Statement::Kind::action, *made);
  return true;
}

bool Planner::assign_field(const Object& object, const Member& step, Effort effort) {
  const ValueType type = field_type(*step.owner, *step.field);
  const classfile::MemberName field{object.type, std::string(step.field->name),
                                    std::string(step.field->descriptor)};
  Expression access{object.value.text + "." + field.name, field.descriptor, object.value.code};
  if (is_collection(type) && is_assigned_by(*step.owner, *step.field)) {
    access.code.push_back({Operation::Kind::field, Opcode::getfield, field});
    return type.name != "java/lang/Iterable" && add_element(access, type, effort);
  }
  const Value given = value(type, effort);
  if (!given) return false;
  access.append(*given);
  access.code.push_back({Operation::Kind::field, Opcode::putfield, field});
  builder_.add(Statement::Kind::action, {access.text + " = " + given->text, "V", access.code});
  return true;
}

/// Those that change what the method reads come first, then those that change what these read.
std::vector<Planner::Member> Planner::steps_of(const std::string& type) {
  const ClassFile* file = api_.find(type);
  const FieldUse& wanted = use_of_entry();
  std::vector<Member> all = changing_methods(*file);
  if (wish_.law == Law::collection && type == wish_.owner && (all.empty() || wish_.seed % 2 == 0))
    if (std::vector<Member> usual = collection_methods(type); !usual.empty()) return usual;
  // A checker is there to tell when a caller has assigned a wrong value to a field.
  if (all.empty() && wish_.law != Law::checker) {
    all = assignable_fields(*file);
    std::erase_if(
        all, [&](const Member& m) { return !wish_.law && !wanted.reads.contains(m.field->name); });
    return all;
  }
  const auto writes = [&](const Member& m, const std::set<std::string_view>& fields) {
    return intersect(uses_.of(*m.owner, *m.method).writes, fields);
  };
  const auto others =
      std::ranges::stable_partition(all, [&](const Member& m) { return writes(m, wanted.reads); });
  std::set<std::string_view> needed;
  for (auto at = all.begin(); at != others.begin(); ++at)
    for (const std::string_view name : uses_.of(*at->owner, *at->method).reads) needed.insert(name);
  // The methods of a returned iterator or view read other fields than the method itself.
  const bool may_read_all =
      wanted.calls_abstract || (is_sampled() && (file->flags.is_abstract() || returns_view()));
  if (!wish_.law && !may_read_all)
    all.erase(std::remove_if(others.begin(), all.end(),
                             [&](const Member& m) { return !writes(m, needed); }),
              all.end());
  std::map<std::string_view, std::size_t> overloads;
  std::vector<Member> few;
  std::set<std::string_view> plain;  // the names that have an overload without raw parts
  for (const Member& m : all)
    if (!takes_raw_parts(m, type)) plain.insert(m.method->name);
  for (const Member& m : all) {
    if (takes_raw_parts(m, type) && plain.contains(m.method->name)) continue;
    if (++overloads[m.method->name] <= kOverloadsOfStep || wish_.seed % 2 == 1) few.push_back(m);
  }
  return few;
}

/// Returns the methods of the JDK's interface that add and remove. A collection grows only if more steps add.
std::vector<Planner::Member> Planner::collection_methods(const std::string& type) {
  const bool is_map = api_.hierarchy().is_below(type, "java/util/Map");
  if (!is_map && !api_.hierarchy().is_below(type, "java/util/Collection")) return {};
  const ClassFile* c = api_.find(is_map ? "java/util/Map" : "java/util/Collection");
  std::vector<Member> all;
  for (const Method& m : c->methods)
    if (m.flags.is_abstract() && (m.name == "add" || m.name == "put" || m.name == "remove"))
      all.insert(all.end(), m.name == "remove" || !is_sampled() ? 1 : 3, {c, &m});
  return all;
}

bool Planner::is_behind_bridge(const Member& method) {
  const Method& m = *method.method;
  if (!wish_.is_test || !m.flags.is_public() || m.flags.is_synthetic() || is_public(*method.owner))
    return false;
  return std::ranges::any_of(
      api_.producers(std::string(method.owner->name)), [&](const Producer& p) {
        const auto runs = api_.hierarchy().method(p.yields, m.name, m.descriptor);
        return runs && runs->owner->file != nullptr &&
               is_visibility_bridge(*runs->owner->file, *runs->method);
      });
}

std::vector<Planner::Member> Planner::changing_methods(const ClassFile& c) {
  std::vector<Member> all;
  std::set<std::pair<std::string_view, std::string_view>> seen;
  for (const auto& [owner, m] : api_.methods(c))
    if (!(wish_.is_test && is_visibility_bridge(*owner, *m)) &&
        seen.emplace(m->name, m->descriptor).second && m->name != "<init>" &&
        (api_.is_open(*owner, *m, package_) || is_behind_bridge({owner, m})) &&
        (!uses_.of(*owner, *m).writes.empty() || (is_sampled() && may_change(*m))))
      all.push_back({owner, m});
  return all;
}

/// A class without methods that change it is changed through its fields, unless a constructor chooses their values.
std::vector<Planner::Member> Planner::assignable_fields(const ClassFile& c) {
  const bool is_inside = package_of(c.name) == package_ && !has_outside_callers();
  std::vector<Member> all;
  for (const classfile::Field& f : c.fields) {
    const bool is_open =
        f.flags.is_public() || (is_inside && !f.flags.is_private() && !f.flags.is_protected());
    if (!is_open || f.flags.is_static() || f.flags.is_synthetic()) continue;
    const bool is_link = f.type.class_name == c.name && !f.type.is_array();
    if (is_collection(field_type(c, f)) ||
        (!f.flags.is_final() && (is_link || !is_assigned_by(c, f))))
      all.push_back({&c, nullptr, &f});
  }
  return all;
}

}  // namespace heapsum::drivers
