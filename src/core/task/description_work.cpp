// SPDX-License-Identifier: Apache-2.0
#include <heapsum/task/description_work.hpp>

#include <heapsum/report/graph.hpp>

namespace heapsum::task {

/// A guarded heap has many cases for each object, and each guard is simplified and printed.
Work work_of_description(const report::HeapPicture& heap) {
  constexpr Work kWorkOfCase = 4, kBytesOfUnit = 8;
  Work work = 0;
  for (const report::ObjectPicture& object : heap.objects)
    for (const report::FieldPicture& field : object.fields)
      for (const report::Case& one : field.cases)
        if (!one.guard.empty()) work += kWorkOfCase + one.guard.size() / kBytesOfUnit;
  return work;
}

/// With deferred sets, the solver first lists the targets of each field, and long formulas move into definitions.
Work work_of_description(const report::PathFinding& path) {
  constexpr Work kWorkOfField = 10, kWorkOfDefinition = 10;
  // A wordless path has only its graph.
  constexpr Work kNodesOfUnit = 4;
  if (path.graph && path.heap.roots.empty() && !path.log)
    return path.graph->nodes.size() / kNodesOfUnit;
  Work work = work_of_description(path.heap);
  if (!path.log) return work;
  constexpr Work kWorkOfExampleObject = 40;  // the solver decides its aliases
  if (path.example) work += kWorkOfExampleObject * path.example->before.objects.size();
  for (const report::ObjectPicture& object : path.heap.objects)
    work += kWorkOfField * object.fields.size();
  return work + kWorkOfDefinition * path.log->definitions.size();
}

}  // namespace heapsum::task
