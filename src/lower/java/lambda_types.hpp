// SPDX-License-Identifier: Apache-2.0
// These declarations are in heapsum/classfile/call_sites.
#pragma once

#include "java.hpp"
