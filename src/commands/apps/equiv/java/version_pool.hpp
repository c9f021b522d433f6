// SPDX-License-Identifier: Apache-2.0
// The pool of call sequences of one version, with the JVMs that run them.
#pragma once

#include <heapsum/calls/pool.hpp>
#include <heapsum/lower/store.hpp>

#include "versions.hpp"

namespace heapsum::equiv {

/// One version, whose constants and branches guide the values.
struct VersionPool {
  VersionPool(programs::JavaPlace where, classfile::ClassPath path, const Versions& versions,
              jvm::Trust trust)
      : classes(std::make_shared<classfile::ClassPath>(std::move(path))),
        api(*classes, owners_in(versions), callers::Access::outermost, versions.classes),
        pool(api, with_store(std::move(where)), trust) {}

  static std::unique_ptr<VersionPool> open(const programs::JavaPlace& place,
                                           const Versions& versions, jvm::Trust trust) {
    auto path = classfile::ClassPath::open(place.class_path, place.home);
    if (!path) return nullptr;
    return std::make_unique<VersionPool>(place, std::move(path).value(), versions, trust);
  }

  std::shared_ptr<classfile::ClassPath> classes;
  callers::Api api;
  calls::Pool pool;

 private:
  static std::vector<std::string> owners_in(const Versions& versions) {
    std::set<std::string> all;
    for (const Subject& s : versions.subjects)
      if (s.method) all.insert(s.method->owner);
    return {all.begin(), all.end()};
  }

  [[nodiscard]] programs::JavaPlace with_store(programs::JavaPlace place) const {
    place.store = std::make_shared<lower::Store>(classes);
    return place;
  }
};

/// The passes that follow each other share these, so that no JVM starts twice.
struct VersionPools {
  /// Returns whether both are open.
  bool open(const Versions& versions, jvm::Trust trust) {
    if (!before) before = VersionPool::open(versions.java_before.value(), versions, trust);
    if (!after) after = VersionPool::open(versions.java_after.value(), versions, trust);
    return before && after;
  }

  std::unique_ptr<VersionPool> before{}, after{};
};

}  // namespace heapsum::equiv
