// SPDX-License-Identifier: Apache-2.0
#include "lambda_inputs.hpp"

#include <algorithm>

namespace heapsum::lower {

bool LambdaInputs::add() {
  std::set<std::string> types = stubs_.asked_types();
  types.insert(fields_.types().begin(), fields_.types().end());
  types.erase(std::string(kObject));
  for (const JavaNames::Stub& stub : stubs_.asked())
    if (!stub.is_opaque) types.erase(stub.of);
  const std::size_t before = lambdas_.size();
  for (const assumptions::Lambda& lambda : facts_.lasting_lambdas()) {
    const LambdaSite site = lambda_site(*lambda.file, *lambda.method, *lambda.instruction);
    const std::string interface = name_of(*site.site.type->returns);
    const auto is_above = [&](const std::string& type) {
      return hierarchy_.is_below(interface, type);
    };
    if (lambdas_.contains(site.name) || std::ranges::none_of(types, is_above)) continue;
    const Klass* k = lambda_klass(hierarchy_, site);
    if (k == nullptr) continue;
    classes_.reach(k->name);
    expressions_.emplace_back(k, lambda);
    for (std::size_t n = 0; n < k->file->fields.size(); ++n)
      if (!lambda.may_capture_null[n]) kept_.never_captures_null(k->file->fields[n]);
    const classfile::MethodRef& target = *std::get<LambdaTypes>(lambda_types(site)).target;
    lambdas_[site.name] = {{std::string(target.owner.name), std::string(target.name)},
                           std::string(target.descriptor),
                           std::string(site.site.descriptor)};
  }
  return lambdas_.size() > before;
}

}  // namespace heapsum::lower
