// SPDX-License-Identifier: Apache-2.0
// The analyses behind Facts, and the results that it remembers.
#pragma once

#include "contracts/invariant_audit.hpp"
#include "held/nest.hpp"
#include "inputs/stored.hpp"
#include "statics.hpp"

namespace heapsum::assumptions {

enum class MapUse : std::uint8_t { keys, all };

struct Facts::Parts {
  Parts(classfile::ClassPath& path, const std::vector<std::string>& seeds, const std::string& entry,
        const Budget& budget)
      : code(path, seeds, entry, budget), escape(code, budget), statics(code, escape) {}

  FieldPlace place(const FieldName& name) {
    return {&code.hierarchy().find(name.owner), name.field};
  }
  [[nodiscard]] std::optional<At> at(const classfile::Method& method, classfile::Pc pc) const {
    const OwnMethod* m = code.method(&method);
    return m == nullptr ? std::nullopt : std::optional(At{m, method.code->index_of(pc)});
  }
  [[nodiscard]] const OwnLambda* lambda(SiteId id) const {
    return escape.site(id).kind == Site::Kind::lambda ? code.lambda(escape.site(id).at) : nullptr;
  }
  const Stored& stored_in(const FieldPlace& field, MapUse use);

  OwnCode code;
  Escape escape;
  Statics statics;
  std::map<const classfile::Field*, FieldFacts> fields{};
  std::map<const classfile::Field*, std::vector<Fact>> between_calls{};
  std::map<std::pair<const classfile::Field*, MapUse>, Stored> stored{};
  std::map<std::pair<const classfile::Instruction*, std::size_t>, InputClasses> captured{};
  NestedWalks walks{};
  std::map<std::string, Stored> inherited{};
  std::map<std::string, held::Nest> nests{};
  std::optional<std::set<std::string>> shared_classes{};
  std::optional<std::set<const classfile::Method*>> given_to_others{};  // analysis::ExposedTo
  std::optional<bool> may_box{};
  std::optional<std::vector<InvariantAudit>> audits{};
};

}  // namespace heapsum::assumptions
