// SPDX-License-Identifier: Apache-2.0
#include <heapsum/callers/checkers.hpp>

#include <algorithm>
#include <array>
#include <cctype>
#include <string>

#include <heapsum/classfile/annotations.hpp>

namespace heapsum::callers {

CheckerSign checker_sign(const classfile::ClassFile& /*c*/, const classfile::Method& m) {
  const bool has_shape = m.code && !m.flags.is_static() && !m.flags.is_synthetic() &&
                         m.name != "<init>" && (m.descriptor == "()Z" || m.descriptor == "()V");
  if (!has_shape) return CheckerSign::none;
  if (classfile::has_annotation(m, classfile::kWholeMethod, "CheckRep"))
    return CheckerSign::annotation;
  return checker_sign(m.name);
}

CheckerSign checker_sign(std::string_view name) {
  constexpr auto kOwn = std::to_array<std::string_view>({"repok", "checkrep"});
  constexpr auto kPlain =
      std::to_array<std::string_view>({"isvalid", "valid", "invariant", "checkinvariant",
                                       "checkinvariants", "wellformed", "iswellformed"});
  std::string letters;
  for (const char c : name)
    if (!std::string_view("-_?").contains(c))
      letters += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  if (std::ranges::contains(kOwn, letters)) return CheckerSign::own_name;
  return std::ranges::contains(kPlain, letters) ? CheckerSign::plain_name : CheckerSign::none;
}

}  // namespace heapsum::callers
