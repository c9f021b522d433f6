// SPDX-License-Identifier: Apache-2.0
// What a method gave and made of the heap, as assertions of JUnit.
#pragma once

#include <string>
#include <vector>

#include <heapsum/apps/testgen/testgen.hpp>

#include "java_input.hpp"

namespace heapsum::testgen {

/// Returns null if the first call did not return an object.
const java::Reference* driven_object(const java::Heap& heap, const java::Sequence& sequence);

class JavaOutcome {
 public:
  JavaOutcome(JavaScene& scene, JavaInput& input, const java::Scenario& scenario,
              Oracle oracle = Oracle::outcome)
      : scene_(scene),
        input_(input),
        before_(scenario.input),
        after_(scenario.outcome.heap),
        result_(scenario.outcome.result),
        is_full_(oracle == Oracle::state) {}

  /// `call` is what the method was called by; `type` what it gives, nothing if it is void.
  void write(const std::string& call, const classfile::FieldType* type);
  void write_heap();
  /// The variable holds the object of a call sequence.
  void observe(const java::Sequence& sequence, const std::string& variable);
  [[nodiscard]] const std::vector<std::string>& lines() const { return lines_; }

 private:
  void say(std::string line) { lines_.push_back(std::move(line)); }
  void expect(const std::string& expression, const classfile::FieldType& type,
              const java::Value& value);
  void expect_object(const std::string& expression, const classfile::FieldType& type,
                     std::size_t object);
  bool expect_atom(const std::string& expression, const Object& o);
  void fields_of(std::size_t object, const std::string& variable, const Object* before);
  void elements_of(const Object& after, const std::string& variable, const Object* before);
  bool contents(const Object& after, const std::string& variable);
  void statics();
  void expect_distinct(const std::string& variable, std::size_t object);
  std::string read(const std::string& holder, const Object& o, const Member& m,
                   const classfile::FieldType& type);
  [[nodiscard]] const classfile::Field* observed(const Member& m) const;
  bool is_own(const std::string& of) const;

  JavaScene& scene_;
  JavaInput& input_;
  const java::Heap &before_, &after_;
  const java::Value& result_;
  const java::Sequence* sequence_ = nullptr;
  std::string driven_{};
  bool is_full_;
  std::vector<std::string> lines_{};
  std::map<std::size_t, std::string> made_{};  // variables of objects that the program made
  std::vector<std::size_t> waiting_{};
};

}  // namespace heapsum::testgen
