// SPDX-License-Identifier: Apache-2.0
#include "deferral.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "java/left_out.hpp"

namespace heapsum::lower {

namespace {

// Sizes of methods: one that costs little more than its deferral, and one that is worth lowering with another of its class.
constexpr std::size_t kTiny = 12, kModerate = 1000;

/// Each byte of a string constant becomes an assignment, and some of the JDK's tables are strings of many thousand.
std::size_t size_of(const MethodPlace& place) {
  std::size_t size = 0;
  for (const classfile::Instruction& i : place.method->code->instructions) {
    const auto* operand = std::get_if<classfile::PoolOperand>(&i.operand);
    const auto* string =
        operand == nullptr
            ? nullptr
            : std::get_if<classfile::StringConstant>(&place.owner->file->pool[operand->constant]);
    size += 1 + (string == nullptr ? 0 : string->text.size());
  }
  return size;
}

/// A path that needs one method of a class, or of the classes nested in it, usually needs more of them.
bool has_needed_method(const std::set<std::string>& needed, const std::string& of) {
  const std::string outermost = of.substr(0, of.find('$'));
  return std::ranges::any_of(std::array{outermost + ".", outermost + "$"}, [&](const auto& prefix) {
    const auto at = needed.lower_bound(prefix);
    return at != needed.end() && at->starts_with(prefix);
  });
}

}  // namespace

bool Extent::widen(const Deferred& deferred, const std::set<syntax::ExprId>& reached) {
  const std::size_t before = needed.size();
  for (const syntax::ExprId body : reached)
    if (const auto at = deferred.find(body); at != deferred.end()) needed.insert(at->second);
  if (needed.size() == before) return false;
  // The limit grows geometrically, so that a long chain of calls takes few iterations.
  if (instructions) *instructions += *instructions / 2;
  return true;
}

bool Deferral::is_deferred(const Job& job) {
  if (demand_.budget.is_cancelled()) return true;
  if (!demand_.extent.instructions || job.place.owner->is_made()) return false;
  if (computes_known_numbers(*job.place.owner)) return false;
  // No path asks for these bodies, but induction runs them.
  if (job.place.owner->name == "java/lang/HeapsumIntrinsics") return false;
  is_near_needed_.resize(program_.methods.size(), was_near_needed_);
  const classfile::Method& m = *job.place.method;
  std::string name = fmt::format("{}.{}{}", job.place.owner->name, m.name, m.descriptor);
  const std::size_t size = size_of(job.place);
  was_near_needed_ =
      demand_.extent.needed.contains(name) ||
      (size <= kModerate && has_needed_method(demand_.extent.needed, job.place.owner->name));
  if (was_near_needed_) return false;
  was_near_needed_ =
      is_near_needed_[job.id.index()] && near_needed_ + size <= *demand_.extent.instructions;
  std::size_t& used = was_near_needed_ ? near_needed_ : near_entry_;
  const bool is_free =
      size <= kTiny && (!counts_tiny_ || classfile::is_of_the_runtime(job.place.owner->name));
  if (is_free || used + size <= *demand_.extent.instructions) {
    used += size;
    return false;
  }
  deferred_.emplace(syntax::ExprId(program_.exprs.size()), std::move(name));
  return true;
}

}  // namespace heapsum::lower
