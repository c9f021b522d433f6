// SPDX-License-Identifier: Apache-2.0
// The part of --version that the core build lacks.
#include <fmt/format.h>
#include <seccomp.h>
#include <zipconf.h>

#include "texts/texts.hpp"

namespace heapsum::options {

std::string java_libraries() {
  return fmt::format("libzip {}, libseccomp {}.{}.{}", LIBZIP_VERSION, SCMP_VER_MAJOR,
                     SCMP_VER_MINOR, SCMP_VER_MICRO);
}

}  // namespace heapsum::options
