// SPDX-License-Identifier: Apache-2.0
// The part of --version that the core build lacks.
#include <fmt/format.h>
#include <seccomp.h>
#include <zipconf.h>
#include <pugixml.hpp>

#include <heapsum/tool/tool.hpp>

namespace heapsum::cli {

std::string java_libraries() {
  return fmt::format("libzip {}, libseccomp {}.{}.{}, pugixml {}.{}", LIBZIP_VERSION,
                     SCMP_VER_MAJOR, SCMP_VER_MINOR, SCMP_VER_MICRO, PUGIXML_VERSION / 1000,
                     PUGIXML_VERSION % 1000 / 10);
}

}  // namespace heapsum::cli
