// SPDX-License-Identifier: Apache-2.0
#include "scope.hpp"

namespace heapsum::equiv {

ComparedClasses compared_classes(const ClassFiles& files) {
  ComparedClasses all;
  for (const Side side : {Side::before, Side::after}) {
    JavaVersion& version = files[side];
    std::set<std::string> seen = version.selected;
    for (const std::string& name : version.selected)
      for (const classfile::Klass* above : version.hierarchy.above_of(name))
        if (files.names.contains(above->name)) seen.insert(above->name);
    all.whole.insert(seen.begin(), seen.end());
    for (std::vector<std::string> pending(seen.begin(), seen.end()); !pending.empty();) {
      const classfile::ClassFile* file = version.file(pending.back());
      pending.pop_back();
      if (file == nullptr) continue;
      for (const std::string& name : mentioned_classes(*file)) {
        const bool is_excluded = !version.project->is_single() && version.project->has(name);
        if (files.names.contains(name) && !is_excluded && seen.insert(name).second)
          pending.push_back(name);
      }
    }
    all.objects.merge(seen);
  }
  return all;
}

}  // namespace heapsum::equiv
