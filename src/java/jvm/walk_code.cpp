// SPDX-License-Identifier: Apache-2.0
#include "walk_code.hpp"

#include <algorithm>
#include <map>
#include <sstream>

#include <heapsum/classfile/descriptor.hpp>

namespace heapsum::jvm {
namespace {

class TermReader {
 public:
  explicit TermReader(const std::string& words) : words_(words) {}

  callers::Calls calls(const std::string& ends) && {
    using enum callers::Call::Outcome;
    for (const char end : ends) {
      if (term().kind != Kind::result) break;
      calls_.back().outcome = end == 'T' ? returns_true : returns;
      if (end == 'X') calls_.back().outcome = throws;
      ++statement_;
    }
    return std::move(calls_);
  }

 private:
  using Kind = callers::Operand::Kind;

  callers::Operand term() {
    std::string kind, name, letter, units;
    std::int64_t number = 0;
    std::size_t count = 0, size = 0;
    if (!(words_ >> kind >> name >> letter >> number >> units >> count >> size)) return {};
    std::vector<callers::Operand> parts;
    while (parts.size() < size && words_) parts.push_back(term());
    if (kind == "LITERAL" || kind == "INDEX") return {};
    if (kind == "NULL") return {Kind::null};
    if (kind == "RESULT") return results_[number];
    if (kind == "CONTAINER" || kind == "RANGE") return {Kind::container, 0, std::move(parts)};
    if (kind == "LOOP") {
      for (const callers::Operand& call : parts)
        if (call.kind == Kind::result) calls_.at(call.call).count = count;
      return parts.empty() ? callers::Operand{} : parts.back();
    }
    if (kind != "CALL" && kind != "CHAIN") return {Kind::lambda, 0, std::move(parts)};
    const std::size_t dot = name.find('.'), bracket = std::min(name.find('('), name.size());
    const std::string descriptor = name.substr(bracket);
    const auto type = classfile::parse_method_descriptor(descriptor);
    calls_.push_back({.owner = name.substr(0, dot),
                      .name = name.substr(dot + 1, bracket - dot - 1),
                      .descriptor = descriptor,
                      .has_receiver = size > (type ? type->parameters.size() : 0),
                      .operands = std::move(parts),
                      .count = count,
                      .statement = statement_});
    return results_[number] = {Kind::result, calls_.size() - 1};
  }

  std::istringstream words_;
  std::map<std::int64_t, callers::Operand> results_{};  // by the walk's number of the call
  std::size_t statement_ = 0;
  callers::Calls calls_{};
};

}  // namespace

callers::Calls calls_of_walk(std::string code, const std::string& ends) {
  std::ranges::replace(code, ',', ' ');
  return TermReader(code).calls(ends);
}

}  // namespace heapsum::jvm
