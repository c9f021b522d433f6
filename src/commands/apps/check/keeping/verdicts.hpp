// SPDX-License-Identifier: Apache-2.0
// What the defects of `--keeps` count for, once the labeller and the searches for calls have seen them.
#pragma once

#include <heapsum/apps/check/check.hpp>
#include <heapsum/verdict/table.hpp>

namespace heapsum::check {

/// The user has said which objects of the class are valid, but not which inner objects. So a failure that needs the fields of one
/// counts only if calls reach it.
void weigh_kept_defects(const Settings& settings, verdict::Table& method);

/// Returns the verdict without the throws that --keeps excuses, before their labels are known.
report::Verdict apart_from_refusals(const Settings& settings, const verdict::Table& method);

/// A law that only names suggest is listed, and does not fail the check unless the user has asked for contents.
void excuse_guessed_laws(const Settings& settings, const std::vector<report::Defect*>& defects);

/// By default, a throw by which a method refuses a call is listed, and does not fail the check.
void excuse_refusals(const std::vector<report::Defect*>& defects);

}  // namespace heapsum::check
