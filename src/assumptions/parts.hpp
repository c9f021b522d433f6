// SPDX-License-Identifier: Apache-2.0
// The analyses behind Facts, and the results that it remembers.
#pragma once

#include <algorithm>

#include "held/facts.hpp"
#include "statics.hpp"

namespace heapsum::assumptions {

struct Facts::Parts {
  Parts(classfile::ClassPath& path, const std::vector<std::string>& seeds, const std::string& entry)
      : code(path, seeds, entry), escape(code), statics(code, escape) {}

  FieldPlace place(const FieldName& name) {
    return {&code.hierarchy().find(name.owner), name.field};
  }
  [[nodiscard]] std::optional<At> at(const classfile::Method& method, classfile::Pc pc) const {
    const OwnMethod* m = code.method(&method);
    return m == nullptr ? std::nullopt : std::optional(At{m, method.code->index_of(pc)});
  }
  [[nodiscard]] const OwnLambda* lambda(SiteId id) const {
    const Site& site = escape.site(id);
    if (site.kind != Site::Kind::lambda) return nullptr;
    return &*std::ranges::find(code.lambdas(), &site.at.instruction(),
                               [](const OwnLambda& l) { return &l.at.instruction(); });
  }

  OwnCode code;
  Escape escape;
  Statics statics;
  std::map<const classfile::Field*, FieldFacts> fields{};
  std::map<const classfile::Field*, std::vector<Fact>> between_calls{};
  std::map<std::string, held::Nest> nests{};
  std::optional<std::set<std::string>> shared_classes{};
};

}  // namespace heapsum::assumptions
