// SPDX-License-Identifier: Apache-2.0
// The declarations and bodies of a store. No answer depends on the questions before it, except in names and method numbers.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include <heapsum/syntax/linker.hpp>

#include "jobs.hpp"

namespace heapsum::lower {

struct LoweredBody : syntax::Library::Body {
  std::map<syntax::ExprId, classfile::Pc> instructions{};  // as in JavaNames
};
using StoredBody = std::shared_ptr<const LoweredBody>;

/// Classes have their internal names here, and methods their numbers in the world's program.
class StoredCode {
 public:
  explicit StoredCode(std::shared_ptr<classfile::ClassPath> path);

  /// All other members require this lock.
  [[nodiscard]] std::unique_lock<std::mutex> lock() { return std::unique_lock(mutex_); }
  World& world() { return world_; }

  /// Returns all instance fields that the class file or any model gives the class itself.
  const std::vector<syntax::Field>& fields_of(const std::string& of);
  std::optional<syntax::MethodId> find_method(const std::string& in, const std::string& name);
  syntax::MethodId implementation(const std::string& of, syntax::MethodId declared);
  syntax::Library::Declaration declaration(syntax::MethodId id);
  /// Returns null for a generated method.
  const Job* job(syntax::MethodId id);

  /// Declares a method whose linked body is not kept: a scan has more entries than its class path has methods.
  syntax::MethodId add_entry(const MethodPlace& place);
  /// Declares a static method, unless the class has it. `text` is called when its body is needed.
  void add_function(const ModelName& name, std::function<std::string()> text);

  /// Returns null for a function without a text.
  StoredBody body(syntax::MethodId id);
  /// Returns the text as a body for the method, and does not keep it.
  LoweredBody body_from(syntax::MethodId id, const std::string& text);

 private:
  struct Stored {
    std::string owner{};
    std::optional<Job> job{};
    std::function<std::string()> text{};  // without a job
    StoredBody body{};
  };

  void take_requests();
  Stored& stored(syntax::MethodId id);
  syntax::MethodId add_override(const std::string& of, syntax::MethodId declared);
  std::string copy_of(const std::string& of);
  LoweredBody lowered(const Job& job);
  void begin_body();
  LoweredBody take_body(syntax::MethodId id);

  std::mutex mutex_{};
  std::shared_ptr<classfile::ClassPath> path_;
  assumptions::Facts no_facts_;
  World world_;
  Resumption resumption_{world_};
  std::unordered_map<syntax::MethodId, Stored> methods_{};
  std::unordered_map<std::string, syntax::MethodId> by_name_{};    // one of the jobs with that name
  std::unordered_map<std::string, syntax::MethodId> generated_{};  // by class and name
  std::map<std::pair<std::string, syntax::MethodId>, syntax::MethodId> resolved_{}, selected_{};
  /// The method that super.m() calls has another name than m, and the same body.
  std::map<std::pair<const Klass*, const classfile::Method*>, StoredBody> bodies_{};
  std::unordered_map<std::string, std::vector<syntax::Field>> fields_{};
  syntax::MethodId get_class_{}, copy_{};  // each class has its own
};

}  // namespace heapsum::lower
