// SPDX-License-Identifier: Apache-2.0
// Looks up the annotations of a method and of its parameters by simple name, since many libraries declare the same ones.
#pragma once

#include <algorithm>
#include <cstddef>
#include <limits>
#include <string_view>

#include <heapsum/classfile/class_file.hpp>

namespace heapsum::classfile {

/// The position in `Method::parameter_annotations` of an annotation of the method itself [jvms, 4.7.16 and 4.7.17].
inline constexpr std::size_t kWholeMethod = std::numeric_limits<std::size_t>::max();

/// `position` is the index of a parameter, or `kWholeMethod`.
inline bool has_annotation(const Method& m, std::size_t position, std::string_view simple_name) {
  return std::ranges::any_of(m.parameter_annotations, [&](const ParameterAnnotation& a) {
    if (a.parameter != position || !a.annotation.ends_with(';')) return false;
    const std::string_view name = a.annotation.substr(1, a.annotation.size() - 2);
    return name.substr(name.find_last_of("/$") + 1) == simple_name;
  });
}

}  // namespace heapsum::classfile
