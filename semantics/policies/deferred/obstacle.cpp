// SPDX-License-Identifier: Apache-2.0
// The features whose rules read listed sets.
#include <heapsum/semantics/deferred.hpp>

namespace heapsum::semantics::deferred {
namespace {

bool is_call_by_contract(const syntax::Expr& e) {
  return std::holds_alternative<syntax::CallByContract>(e.node);
}

/// A stream is exempt from k. A term can say that only if the stream is a field of an object.
bool has_loose_streams(const syntax::Program& program, const Bounds& bounds) {
  const auto is_stream = [&](syntax::Type type) {
    return type.is_reference() && program[type.of].is_stream;
  };
  for (std::size_t c = 0; c < program.classes.size(); ++c)
    if (syntax::is_array(program, ClassId(c)) &&
        is_stream(syntax::element_type(program, ClassId(c))))
      return true;
  return bounds.k == 0 &&
         std::ranges::any_of(program[program.entry].parameters,
                             [&](const auto& p) { return is_stream(p.type.resolved); });
}

}  // namespace

std::string_view obstacle(const syntax::Program& program, const Bounds& bounds) {
  if (bounds.has_published_rule) return "the published rule";
  if (bounds.is_length_free) return "arrays of any length";
  if (program.linker != nullptr) return "linking on demand";
  if (std::ranges::any_of(program.exprs, is_call_by_contract)) return "calls by contract";
  if (has_loose_streams(program, bounds)) return "streams outside fields";
  return {};
}

}  // namespace heapsum::semantics::deferred
