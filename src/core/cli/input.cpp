// SPDX-License-Identifier: Apache-2.0
#include "input.hpp"

#include <utility>

#include <fmt/format.h>

#include <heapsum/base/text_file.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/report/writers.hpp>

namespace heapsum::cli {

Result<report::HeapLiteral, std::string> read_heap(const std::string& file,
                                                   const std::string& encoding) {
  if (file.empty()) return report::HeapLiteral{};
  const auto text = read_text_file(file, TextKind::json, encoding);
  if (!text) return Failure{text.error()};
  auto literal = report::heap_from_json(text.value());
  if (!literal) return Failure{fmt::format("{}: error: {}\n", file, literal.error())};
  return literal;
}

Result<semantics::InputHeap, std::string> read_input(const std::string& file,
                                                     const report::HeapLiteral& literal,
                                                     const report::FrontEnd& source) {
  const syntax::Program& program = source.program();
  if (file.empty()) return semantics::default_input_heap(program);
  auto heap = report::resolve(program, source.adapted(literal));
  if (!heap) return Failure{fmt::format("{}: error: {}\n", file, heap.error())};
  return std::move(heap).value();
}

}  // namespace heapsum::cli
