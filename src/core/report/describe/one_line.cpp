// SPDX-License-Identifier: Apache-2.0
// An input on one line.
#include <bit>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/float_text.hpp>
#include <heapsum/base/match.hpp>
#include <heapsum/report/describe.hpp>

namespace heapsum::report {

namespace {

using CallValue = HeapLiteral::Value;

/// Objects are called by the first way to them, breadth first from `this` and the arguments.
class OneLine {
 public:
  explicit OneLine(const HeapLiteral& heap) : heap_(heap) {}

  std::string text() {
    if (heap_.has_this && !heap_.objects.empty()) reach(0, "this");
    for (const auto& [name, value] : heap_.arguments) say(name, value, true);
    for (const auto& [name, value] : heap_.statics) say(name, value, false);
    for (std::size_t at = 0; at < queue_.size(); ++at)
      for (const auto& [field, value] : heap_.objects[queue_[at]].fields)
        say(names_[queue_[at]] + (field.starts_with('[') ? "" : ".") + field, value, false);
    return fmt::format("{}", fmt::join(parts_, ", "));
  }

 private:
  void reach(std::size_t object, const std::string& name) {
    names_[object] = name;
    queue_.push_back(object);
  }

  void say(const std::string& name, const CallValue& value, bool always) {
    const auto put = [&](const std::string& text) {
      parts_.push_back(fmt::format("{} = {}", name, text));
    };
    std::visit(match{
                   [&](HeapLiteral::Null) {
                     if (always) put("null");
                   },
                   [&](std::size_t object) {
                     const auto known = names_.find(object);
                     if (known != names_.end()) return put(known->second);
                     put(fmt::format("new {}", heap_.objects[object].of));
                     reach(object, name);
                   },
                   [&](bool b) {
                     if (always || b) put(b ? "true" : "false");
                   },
                   [&](std::int64_t i) {
                     if (always || i != 0) put(std::to_string(i));
                   },
                   [&](const HeapLiteral::Constant& c) { put(c.literal); },
                   [&](double x) {
                     if (always || x != 0)
                       put(float_text(std::bit_cast<std::int64_t>(x), FloatFormat::double_));
                   },
               },
               value);
  }

  const HeapLiteral& heap_;
  std::map<std::size_t, std::string> names_{};
  std::vector<std::size_t> queue_{};
  std::vector<std::string> parts_{};
};

}  // namespace

std::string in_one_line(const HeapLiteral& heap) {
  if (!heap.java) return OneLine(heap).text();
  std::vector<std::string> parts;
  for (const auto& [path, value] : heap.java->assignments)
    parts.push_back(fmt::format("{} = {}", path, value));
  return fmt::format("{}", fmt::join(parts, ", "));
}

}  // namespace heapsum::report
