// SPDX-License-Identifier: Apache-2.0
// Java as a source language of the core, and the data that it keeps in requests and targets.
#include <any>
#include <utility>

#include <heapsum/programs/language.hpp>
#include <heapsum/projects/targets.hpp>

#include "java_front_end.hpp"

namespace heapsum::programs {
namespace {

class Java final : public Language {
 public:
  [[nodiscard]] bool may_name(const std::string& program) const override {
    return may_be_java(program);
  }
  [[nodiscard]] Result<Target, std::string> read(const Wanted& wanted, double timeout_seconds,
                                                 const Probe& probe) const override {
    return read_java(wanted, timeout_seconds, probe);
  }
  [[nodiscard]] std::shared_ptr<const report::FrontEnd> front_end(
      const Target& target) const override {
    return java_front_end(target);
  }
  [[nodiscard]] bool reads_contracts(const Wanted& wanted) const override {
    return java_options(wanted).jml.has_value();
  }
  [[nodiscard]] InputFiles input_files(const Wanted& wanted) const override {
    return java_input_files(wanted);
  }
  [[nodiscard]] std::string library_of(const Wanted& wanted) const override {
    return described_jdk(wanted);
  }
};

const Language& the_language() {
  static const Java java;
  return java;
}

template <typename Data>
const Data& data_or_default(const OfLanguage& part) {
  static const Data usual;
  const auto* data = std::any_cast<Data>(&part.data);
  return data != nullptr ? *data : usual;
}

template <typename Data>
Data& data_to_change(OfLanguage& part) {
  if (part.language == nullptr) part = {&the_language(), Data{}};
  return std::any_cast<Data&>(part.data);
}

}  // namespace

bool may_be_java(const std::string& program) {
  return is_java(program) || may_hold_classes(program);
}

void use_java(Wanted& wanted) { data_to_change<JavaOptions>(wanted.options); }

const JavaOptions& java_options(const Wanted& wanted) {
  return data_or_default<JavaOptions>(wanted.options);
}

JavaOptions& java_options(Wanted& wanted) { return data_to_change<JavaOptions>(wanted.options); }

const JavaOrigin& java_origin(const Target& target) {
  return data_or_default<JavaOrigin>(target.origin);
}

JavaOrigin& as_java(Target& target) { return data_to_change<JavaOrigin>(target.origin); }

Target outline_with(lower::JavaNames names) {
  Target outline{.program = {}};
  as_java(outline).names = std::move(names);
  return outline;
}

}  // namespace heapsum::programs
