// SPDX-License-Identifier: Apache-2.0
#include "nest.hpp"

#include <algorithm>
#include <set>

#include "state.hpp"

namespace heapsum::assumptions::held {

namespace {

constexpr std::size_t kMostFields = 32;         // of a group; later ones may hold anything
constexpr std::size_t kMostWork = 200'000'000;  // cells of Values
constexpr std::size_t kExactRounds = 2, kRoundsWithLimits = 16;

/// What nothing assigns, and what is volatile or transient, is likely to be set by reflection.
bool is_closed(const classfile::Field& f, bool is_assigned) {
  return (f.flags.is_private() || f.flags.is_final()) && is_assigned && is_followed(f.type) &&
         !f.flags.is_volatile() && !f.flags.is_transient() &&
         !(f.flags.is_static() && (f.constant_value || f.flags.is_synthetic()));
}

}  // namespace

std::optional<std::size_t> Group::index_of(const classfile::Field* field) const {
  const auto at = std::ranges::find(fields, field);
  if (at == fields.end()) return {};
  return static_cast<std::size_t>(at - fields.begin());
}

Nest::Nest(OwnCode& code, const std::string& top) : hierarchy_(code.hierarchy()), code_(code) {
  std::vector<const Klass*> classes;
  for (const Klass* k : code.classes())
    if (top_level(k->name) == top) classes.push_back(k);
  is_lost_ = hierarchy_.find(top).file == nullptr ||
             !std::ranges::all_of(classes, [&](const Klass* k) { return is_readable(*k, top); });
  for (const Klass* k : classes) add_fields(*k);
  add_methods(classes);
  for (; !is_lost_ && std::exchange(is_changed_, false); ++round_)
    for (std::size_t i = 0; i < begins_.size(); ++i) walk(begins_[i]);
}

bool Nest::is_readable(const Klass& k, const std::string& top) {
  for (const classfile::InnerClass& nested : k.file->inner_classes)
    if (nested.inner.starts_with(top + "$") &&
        hierarchy_.find(std::string(nested.inner)).file == nullptr)
      return false;
  return std::ranges::none_of(k.file->methods, [&](const classfile::Method& m) {
    return m.flags.is_native() || (m.code && hierarchy_.verify({&k, &m}));
  });
}

void Nest::add_fields(const Klass& k) {
  Group &of_object = groups_[{&k, false}], &of_class = groups_[{&k, true}];
  for (const classfile::Field& f : k.file->fields) {
    Group& group = f.flags.is_static() ? of_class : of_object;
    if (group.fields.size() == kMostFields || !is_closed(f, !code_.stores(&f).empty())) continue;
    group.fields.push_back(&f);
    if (f.flags.is_private() && !f.type.is_array() && f.type.class_name.starts_with("java/util/"))
      without_null_[&f] = kAllParts;
  }
  if (std::ranges::count(k.file->methods, "<clinit>", &classfile::Method::name) > 0) return;
  State empty(*this);
  empty.begin(kZero, of_class);
  empty.leave();
}

/// A private method is walked where it is called, unless a lambda is made of it, or nothing calls it.
void Nest::add_methods(const std::vector<const Klass*>& classes) {
  std::set<const classfile::Method*> are_called;
  for (const Klass* k : classes)
    for (std::size_t i = 1; i < k->file->pool.size(); ++i) {
      const classfile::ConstantPool& pool = k->file->pool;
      const auto* handle = std::get_if<classfile::MethodHandle>(&pool[classfile::PoolIndex(i)]);
      const auto* ref = std::get_if<classfile::MethodRef>(
          &pool[handle != nullptr ? handle->reference : classfile::PoolIndex(i)]);
      const auto place = ref != nullptr ? own_method(*ref) : std::nullopt;
      if (place) are_called.insert(place->method);
      if (place && handle != nullptr) may_begin_in(*place);
    }
  for (const Klass* k : classes)
    for (const classfile::Method& m : k->file->methods)
      if (m.code && !(m.flags.is_private() && are_called.contains(&m))) may_begin_in({k, &m});
  std::ranges::stable_partition(
      begins_, [](const MethodPlace& p) { return p.method->name.starts_with('<'); });
}

Group* Nest::group(const Klass& k, bool is_static) {
  const auto at = groups_.find({&k, is_static});
  return at == groups_.end() ? nullptr : &at->second;
}

unsigned Nest::without_null(const classfile::Field* field) const {
  const auto at = without_null_.find(field);
  return at == without_null_.end() ? 0 : at->second;
}

std::optional<MethodPlace> Nest::own_method(const classfile::MethodRef& ref) {
  if (ref.owner.type.is_array() || classfile::is_of_the_runtime(ref.owner.name)) return {};
  const auto place = hierarchy_.method(ref);
  return place && place->method->code && group(*place->owner, false) != nullptr ? place
                                                                                : std::nullopt;
}

bool Nest::is_overridden(const MethodPlace& place) {
  if (place.method->flags.is_private()) return false;
  const auto is_same = [&](const classfile::Method& m) {
    return m.name == place.method->name && m.descriptor == place.method->descriptor;
  };
  return place.owner->is_abstract() ||
         std::ranges::any_of(code_.subtypes(place.owner->name), [&](const Klass* k) {
           return k != place.owner && std::ranges::any_of(k->file->methods, is_same);
         });
}

void Nest::publish(Group& group, const Values& values) {
  const Thresholds none;
  const Thresholds* widening = round_ < kExactRounds        ? nullptr
                               : round_ < kRoundsWithLimits ? &limits_
                                                            : &none;
  is_changed_ |= !group.values || group.values->join(values, widening);
  if (!group.values) group.values = values;
}

void Nest::may_hold_null(const classfile::Field* field, unsigned parts) {
  if ((without_null(field) & parts) == 0) return;
  without_null_[field] &= ~parts;
  is_changed_ = true;
}

void Nest::may_begin_in(const MethodPlace& place) {
  if (std::ranges::count(begins_, place.method, &MethodPlace::method) == 0)
    begins_.push_back(place);
}

void Nest::note_limits(Range range) {
  if (range.low != range.high) return;
  const std::int64_t n = std::abs(range.low);
  limits_.insert({n - 1, n, n + 1});
}

void Nest::spend(std::size_t work) {
  is_lost_ |= (work_ += work) > kMostWork || code_.is_cancelled();
}

}  // namespace heapsum::assumptions::held
