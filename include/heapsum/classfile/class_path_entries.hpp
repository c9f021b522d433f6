// SPDX-License-Identifier: Apache-2.0
// The folders and archives that a class path stands for, in the order in which `java` searches them.
//
// `DIR/*` stands for the jars in DIR, sorted by name. A jar is followed by what the Class-Path of its manifest names, as far as
// that exists and can be read. An empty entry is the working directory. Nothing is listed twice.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace heapsum::classfile {

/// near_jar: a manifest can add only the folder of its jar, and folders inside that. A sandbox may read its class path, so a jar
/// must not be able to put the root of the file system there.
enum class ManifestFolders : std::uint8_t { all, near_jar };

/// The entries of `path` are separated by colons. Those that the user gave are listed even if they do not exist.
std::vector<std::string> class_path_entries(const std::string& path, ManifestFolders folders);

}  // namespace heapsum::classfile
