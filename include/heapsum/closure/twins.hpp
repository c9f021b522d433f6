// SPDX-License-Identifier: Apache-2.0
// The names by which the classes of two versions share one program. A class of the new version is the twin of the old one.
#pragma once

#include <string>
#include <string_view>

namespace heapsum::closure {

inline constexpr std::string_view kTwin = "HeapsumNew";

/// Returns "p/HeapsumNewC$D" for "p/C$D".
inline std::string twin_name(std::string name) { return name.insert(name.rfind('/') + 1, kTwin); }

inline bool is_twin(std::string_view name) { return name.contains(kTwin); }

/// Gives each twin in a name, a descriptor or a sentence its original name.
inline std::string without_twins(std::string text) {
  for (std::size_t at = text.find(kTwin); at != std::string::npos; at = text.find(kTwin, at))
    text.erase(at, kTwin.size());
  return text;
}

}  // namespace heapsum::closure
