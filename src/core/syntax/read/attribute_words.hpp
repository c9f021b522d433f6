// SPDX-License-Identifier: Apache-2.0
// The words of attributes, shared by the parser and the printer. An attribute begins with a colon,
// which no name has, so attributes reserve no identifier. docs/reference/javalite.md lists them.
#pragma once

#include <string_view>

namespace heapsum::syntax::attribute {

inline constexpr std::string_view kGhost = ":ghost";
inline constexpr std::string_view kOwned = ":owned";
inline constexpr std::string_view kUnshared = ":unshared";

inline constexpr std::string_view kStream = ":stream";
inline constexpr std::string_view kNeverAs = ":never-as";

inline constexpr std::string_view kConstructor = ":constructor";
inline constexpr std::string_view kWrapper = ":wrapper";
inline constexpr std::string_view kLibrary = ":library";
inline constexpr std::string_view kIntrinsic = ":intrinsic";

inline constexpr std::string_view kArrayLengths = ":array-lengths";
inline constexpr std::string_view kIterations = ":independent-iterations";
inline constexpr std::string_view kStack = ":stack";
inline constexpr std::string_view kTemporaries = ":temporaries";
inline constexpr std::string_view kShownAs = ":shown-as";

}  // namespace heapsum::syntax::attribute
