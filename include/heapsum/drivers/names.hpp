// SPDX-License-Identifier: Apache-2.0
// The names of `programs` that all of this module uses.
#pragma once

#include <heapsum/programs/api.hpp>

namespace heapsum::drivers {

using programs::Access, programs::Api, programs::Producer;
using programs::declared_method, programs::is_nullable, programs::is_public, programs::package_of;

}  // namespace heapsum::drivers
