// SPDX-License-Identifier: Apache-2.0
// The findings of check, scan and equiv on their way from the worker to the supervisor.
#pragma once

#include <cstdint>

#include <heapsum/findings/check.hpp>
#include <heapsum/findings/equivalence.hpp>
#include <heapsum/findings/scan.hpp>

#include <heapsum/cli/supervisor/supervisor.hpp>

namespace heapsum::cli {

/// interim: as Settings::on_interim of the application gives them. whole: the result of the search.
enum class Findings : std::uint8_t { interim, whole };

/// The first call, even without a finding, says that the reports may be written: none of them is an input.
void hand_over(const report::CheckFindings& found, Findings kind);
void hand_over(const report::ScanFindings& found, Findings kind);
void hand_over(const report::EquivFindings& found, Findings kind);

/// Each joins what was handed over, and names the reason for the end. There is at least one handover.
report::CheckFindings check_findings_of(const AbruptEnd& end);
report::ScanFindings scan_findings_of(const AbruptEnd& end);
report::EquivFindings equiv_findings_of(const AbruptEnd& end);

}  // namespace heapsum::cli
