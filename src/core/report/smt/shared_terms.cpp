// SPDX-License-Identifier: Apache-2.0
#include "shared_terms.hpp"

#include <charconv>

#include <fmt/format.h>

#include <heapsum/report/smt_terms.hpp>

namespace heapsum::report::smt {
namespace {

/// `escaped` writes neither of these.
constexpr char kLocalNumber = '\\', kBeforeBody = '\t';

}  // namespace

std::string LocalTerms::add(Binding binding, const Function& shape, std::string_view body) {
  (((text_ += static_cast<char>(binding)) += '(') += shape.parameters) += ") ";
  (((text_ += shape.sort) += kBeforeBody) += body) += '\n';
  std::string name(1, kLocalNumber);
  name += fmt::format_int(count_++).c_str();
  return name;
}

std::string_view take_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(text.size(), line.size() + 1));
  return line;
}

std::string_view SharedTerms::define(std::string_view path, SummaryFile& out) {
  names_.clear();
  for (std::string_view local; !(local = take_line(path)).empty();) {
    const std::string& line = resolved(local);
    const auto next = static_cast<std::uint32_t>(terms_.size());
    const std::uint32_t number =
        numbers_.find_or_add(std::hash<std::string>()(line), next,
                             [&](std::uint32_t old) { return terms_[old].line == line; });
    if (number == next)
      write(terms_.emplace_back(Term{line, symbol(prefix_ + std::to_string(next + 1))}), out);
    names_.push_back(terms_[number].name);
  }
  return path;
}

void SharedTerms::write(const Term& term, SummaryFile& out) {
  const std::string_view text = std::string_view(term.line).substr(1),
                         shape = text.substr(0, text.find(kBeforeBody)),
                         body = text.substr(shape.size() + 1);
  if (static_cast<Binding>(term.line[0]) == Binding::constant)
    out.define_constant(term.name, shape.substr(std::string_view("() ").size()), body);
  else
    out.write(fmt::format("(define-fun {} {} {})\n", term.name, shape, body));
}

const std::string& SharedTerms::resolved(std::string_view line) {
  resolved_.clear();
  for (std::size_t at = line.find(kLocalNumber); at != std::string_view::npos;
       at = line.find(kLocalNumber)) {
    std::size_t number = 0;
    const char* end = line.data() + line.size();
    resolved_ += line.substr(0, at);
    line = {std::from_chars(line.data() + at + 1, end, number).ptr, end};
    resolved_ += names_.at(number);
  }
  return resolved_ += line;
}

}  // namespace heapsum::report::smt
