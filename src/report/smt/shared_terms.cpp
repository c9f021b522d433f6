// SPDX-License-Identifier: Apache-2.0
#include "shared_terms.hpp"

#include <charconv>
#include <istream>

#include <fmt/format.h>

#include <heapsum/report/smt_terms.hpp>

namespace heapsum::report::smt {
namespace {

/// `escaped` writes neither of these.
constexpr char kLocalNumber = '\\', kBeforeBody = '\t';

}  // namespace

std::string LocalTerms::add(Binding binding, const Function& shape, const std::string& body) {
  text_ += fmt::format("{}({}) {}{}{}\n", static_cast<char>(binding), shape.parameters, shape.sort,
                       kBeforeBody, body);
  return kLocalNumber + std::to_string(count_++);
}

void SharedTerms::define(std::istream& path, SummaryFile& out) {
  names_.clear();
  for (std::string line; std::getline(path, line) && !line.empty();) {
    const auto [known, is_new] = numbers_.try_emplace(resolved(line), numbers_.size() + 1);
    const std::string& name = names_.emplace_back(symbol(prefix_ + std::to_string(known->second)));
    if (!is_new) continue;
    const std::string_view term = std::string_view(known->first).substr(1),
                           shape = term.substr(0, term.find(kBeforeBody)),
                           body = term.substr(shape.size() + 1);
    if (static_cast<Binding>(line[0]) == Binding::constant)
      out.define_constant(name, shape.substr(std::string_view("() ").size()), body);
    else
      out.write(fmt::format("(define-fun {} {} {})\n", name, shape, body));
  }
}

std::string SharedTerms::resolved(std::string_view line) const {
  std::string text;
  for (std::size_t at = line.find(kLocalNumber); at != std::string_view::npos;
       at = line.find(kLocalNumber)) {
    std::size_t number = 0;
    const char* end = line.data() + line.size();
    text += line.substr(0, at);
    line = {std::from_chars(line.data() + at + 1, end, number).ptr, end};
    text += names_.at(number);
  }
  return text.append(line);
}

}  // namespace heapsum::report::smt
