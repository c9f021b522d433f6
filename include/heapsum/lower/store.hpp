// SPDX-License-Identifier: Apache-2.0
// The program store of a class path. It lowers a method when a path first calls it, and keeps the body for all threads and tasks.
//
// Each task links a program of its own from the store (syntax/linker.hpp). That program has only what the task's paths have called,
// in their order, so nothing but the spelling of lowered names depends on what other tasks did.
//
// Stored bodies assume no facts. So an entry is a static method that takes numbers and strings, and runs in a fresh JVM.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include <heapsum/lower/lower.hpp>
#include <heapsum/syntax/linker.hpp>

namespace heapsum::lower {

class StoredCode;

class Store {
 public:
  explicit Store(std::shared_ptr<classfile::ClassPath> classes) : classes_(std::move(classes)) {}

  /// Adds a folder with classes whose names are new, or whose code is that of their namesakes. Returns what is wrong, for people.
  std::optional<std::string> add(const std::string& folder);

  /// The program can grow for as long as this lives.
  struct Link {
    std::unique_ptr<syntax::Library> library;
    std::unique_ptr<syntax::Linker> linker;
  };
  /// Starts an empty program in the method `main` of an added class. The program and its names grow in place.
  Link link(const std::string& internal_name, syntax::Program& program, JavaNames& names,
            std::function<void()> on_body);

 private:
  std::mutex mutex_{};
  std::shared_ptr<classfile::ClassPath> classes_;
  std::shared_ptr<StoredCode> code_{};
};

}  // namespace heapsum::lower
