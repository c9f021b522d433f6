// SPDX-License-Identifier: Apache-2.0
// A concrete run as the example of a path.
#include <map>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/report/deferred.hpp>

#include <heapsum/report/describe/picture.hpp>

namespace heapsum::report {
namespace {

using ShortNames = std::map<std::string, std::string>;

/// `this.next: this.next` would not say that the field holds an object. So only `this` and the parameters keep their names.
ShortNames short_names(const HeapPicture& input) {
  ShortNames names;
  std::size_t number = 0;
  const auto is_root = [&](const std::string& name) {
    return std::ranges::count(input.roots, name, &FieldPicture::name) > 0;
  };
  for (const ObjectPicture& object : input.objects) {
    if (!object.input || is_root(object.name)) continue;
    std::string& name = names[object.name];
    while (name.empty() || is_root(name)) name = "obj" + std::to_string(++number);
  }
  return names;
}

void rename_objects(HeapPicture& heap, const ShortNames& names) {
  for (ObjectPicture& object : heap.objects)
    if (const auto name = names.find(object.name); name != names.end()) object.name = name->second;
  const auto rename_targets = [&](std::vector<FieldPicture>& fields) {
    for (FieldPicture& field : fields)
      for (Case& one : field.cases)
        if (one.object) one.value = heap.objects[*one.object].name;
  };
  rename_targets(heap.roots);
  rename_targets(heap.statics);
  for (ObjectPicture& object : heap.objects) rename_targets(object.fields);
}

}  // namespace

std::optional<PathExample> example_of(DescribedPlaces& places, const semantics::InputHeap& input,
                                      const semantics::Config& ended) {
  constexpr std::uint64_t kMoreSteps = 10'000;
  std::optional<PathExample> example;
  const auto drawn = [&](const guard::Terms& terms, const semantics::Config& c) {
    return picture(places.program(), Naming(places.source(), terms, c), c);
  };
  explore::compare_concretely(
      places.program(), input, ended.steps + kMoreSteps,
      [&](const guard::Terms& terms, semantics::Config first, const semantics::Config& last) {
        if (last.outcome().kind != ended.outcome().kind) return;
        first.kont = {};
        first.ends({.kind = OutcomeKind::cut, .bound = semantics::Bound::inputs});
        example = {drawn(terms, first), drawn(terms, last)};
        const ShortNames names = short_names(example->before);
        rename_objects(example->before, names);
        rename_objects(example->after, names);
      });
  return example;
}

}  // namespace heapsum::report
