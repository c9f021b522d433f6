// SPDX-License-Identifier: Apache-2.0
// A pool of subjects. A subject holds the facts about a unit of classes, which are costly to derive and serve one thread at a time.
#pragma once

#include <list>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/projects/java_subject.hpp>

namespace heapsum::programs {

/// Classes that are analysed together.
struct Unit {
  std::shared_ptr<const JavaSubject> base;  // has their class path and contracts
  std::string first;
  std::vector<std::string> classes;
};

class SubjectPool : public std::enable_shared_from_this<SubjectPool> {
 public:
  explicit SubjectPool(Deadline end) : end_(end) {}

  /// The subject comes back to the pool when the last pointer to it is dropped.
  std::shared_ptr<JavaSubject> lend(const Unit& unit, const std::string& internal_name);

 private:
  std::unique_ptr<JavaSubject> take(const Unit& unit);
  void give_back(const Unit* unit, std::unique_ptr<JavaSubject> subject);

  Deadline end_;
  std::mutex mutex_;
  std::list<std::pair<const Unit*, std::unique_ptr<JavaSubject>>> idle_;  // the most recent first
};

}  // namespace heapsum::programs
