// SPDX-License-Identifier: Apache-2.0
// The input files of a job, on their way from rank 0 to the helpers.
#pragma once

#include <string>
#include <vector>

#include "post.hpp"

namespace heapsum::cluster {

/// Covers the contents and the last parts of the names, so that it survives a move to another folder.
std::string digest_of_files(const std::vector<std::string>& files);

void broadcast_files(Post& post, const std::vector<std::string>& files);
/// Writes each file below `root`, unless that is empty. Returns what went wrong, or nothing.
std::string receive_files(Post& post, const std::string& root);

}  // namespace heapsum::cluster
