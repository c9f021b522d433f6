// SPDX-License-Identifier: Apache-2.0
// Declared with the other call sites.
#pragma once

#include "lambdas.hpp"
