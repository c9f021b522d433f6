// SPDX-License-Identifier: Apache-2.0
#include "lambda_inputs.hpp"

#include <algorithm>

namespace heapsum::lower {

bool LambdaInputs::add() {
  std::set<std::string> types = parts_.stubs.asked_types();
  types.insert(parts_.fields.types().begin(), parts_.fields.types().end());
  types.erase(std::string(kObject));
  for (const JavaNames::Stub& stub : parts_.stubs.asked()) types.erase(stub.of);
  const std::size_t before = parts_.classes.order().size();
  for (const assumptions::Lambda& lambda : parts_.facts.lasting_lambdas()) {
    const LambdaSite site = lambda_site(*lambda.file, *lambda.method, *lambda.instruction);
    const std::string interface = name_of(*site.site.type->returns);
    const auto is_above = [&](const std::string& type) {
      return parts_.hierarchy.is_below(interface, type);
    };
    if (classes_.contains(site.name) || std::ranges::none_of(types, is_above)) continue;
    const Klass* k = lambda_klass(parts_.hierarchy, site);
    if (k == nullptr) continue;
    parts_.classes.reach(k->name);
    for (std::size_t n = 0; n < k->file->fields.size(); ++n)
      if (!lambda.may_capture_null[n]) parts_.kept.never_captures_null(k->file->fields[n]);
    const classfile::MethodRef& target = *std::get<LambdaTypes>(lambda_types(site)).target;
    classes_[site.name] = {{std::string(target.owner.name), std::string(target.name)},
                           std::string(target.descriptor),
                           std::string(site.site.descriptor)};
  }
  return parts_.classes.order().size() > before;
}

}  // namespace heapsum::lower
