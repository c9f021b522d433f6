// SPDX-License-Identifier: Apache-2.0
// One Racket file: the files that it requires and the names that it defines.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "read/reader.hpp"

namespace heapsum::syntax {

struct RacketModule {
  struct Required {
    std::string file;  // the folder of the requiring file, then the path as written
    Span where;
  };
  struct Definition {
    std::string name;
    Span where;                   // of the name
    std::optional<DatumId> term;  // X of (term X), 'X or `X; nothing: it would have to be evaluated
  };

  DatumTree tree;
  std::vector<Required> required{};
  std::vector<Definition> definitions{};
};

Result<RacketModule, Diagnostic> read_module(const Source& source, std::size_t file);

/// Returns the text of a word, and an empty text for any other datum.
std::string_view word_of(const Source& source, const DatumTree& tree, DatumId at);

}  // namespace heapsum::syntax
