// SPDX-License-Identifier: Apache-2.0
#include "subjects.hpp"

#include <algorithm>

namespace heapsum::programs {

std::shared_ptr<JavaSubject> SubjectPool::lend(const Unit& unit, const std::string& internal_name) {
  std::unique_ptr<JavaSubject> subject = take(unit);
  subject->end_at(end_);
  // Facts depend on the class at which they begin, which must not depend on the order of the threads.
  subject->turn_to_class(unit.first);
  if (internal_name != unit.first) subject->facts();
  subject->turn_to_class(internal_name);
  return {subject.release(), [pool = shared_from_this(), of = &unit](JavaSubject* lent) {
            pool->give_back(of, std::unique_ptr<JavaSubject>(lent));
          }};
}

std::unique_ptr<JavaSubject> SubjectPool::take(const Unit& unit) {
  constexpr std::size_t kMostOfOtherUnits = 2;
  const std::lock_guard lock(mutex_);
  const auto at = std::ranges::find_if(idle_, [&](const auto& one) { return one.first == &unit; });
  if (at == idle_.end()) {
    if (idle_.size() > kMostOfOtherUnits) idle_.resize(kMostOfOtherUnits);
    return unit.base->sibling(unit.first, unit.classes);
  }
  std::unique_ptr<JavaSubject> subject = std::move(at->second);
  idle_.erase(at);
  return subject;
}

void SubjectPool::give_back(const Unit* unit, std::unique_ptr<JavaSubject> subject) {
  const std::lock_guard lock(mutex_);
  idle_.emplace_front(unit, std::move(subject));
}

}  // namespace heapsum::programs
