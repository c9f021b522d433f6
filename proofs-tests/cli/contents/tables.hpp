// SPDX-License-Identifier: Apache-2.0
// Reads the classes and the tables of this folder, and makes the edits that a row describes.
#pragma once

#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include <boost/algorithm/string/replace.hpp>

#include <heapsum/base/split.hpp>

#include "../ownership/outputs.hpp"

namespace heapsum::testing::contents_tables {

using Row = std::vector<std::string>;

inline std::filesystem::path path_of(const std::string& file) {
  return root() / "proofs-tests/cli/contents" / file;
}

inline std::string text_of(const std::string& file) {
  std::ifstream in(path_of(file));
  return {std::istreambuf_iterator<char>(in), {}};
}

/// Returns the rows that have the class in that column. In a cell, `\n` is a line break.
inline std::vector<Row> rows_of(const std::string& table, const std::string& name,
                                std::size_t column = 0) {
  std::vector<Row> all;
  for (const std::string& line : ended_by(text_of(table), "\n"))
    if (Row row = split_at(boost::replace_all_copy(line, "\\n", "\n"), "\t");
        !line.starts_with('#') && row.at(column) == name)
      all.push_back(std::move(row));
  return all;
}

struct Edit {
  std::string from{}, to{};
};

inline std::string edited(const std::string& file, const Edit& edit) {
  const std::string text = text_of(file);
  EXPECT_TRUE(text.contains(edit.from)) << edit.from;
  return boost::replace_first_copy(text, edit.from, edit.to);
}

}  // namespace heapsum::testing::contents_tables
