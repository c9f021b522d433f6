// SPDX-License-Identifier: Apache-2.0
// Files as they come and go: programs and heaps in, results out.
//
// Promise: a file is written beside its name, and takes that name when it is complete. So a failed or killed writer leaves
// the old file whole. Symbolic links are followed, and devices and pipes are written directly.
#pragma once

#include <memory>
#include <ostream>
#include <stdexcept>
#include <string>
#include <string_view>

#include <heapsum/base/result.hpp>

namespace heapsum {

/// The text of a file, - for standard input. The error is ready to print: "list.javalite: error:
/// …".
Result<std::string, std::string> read_file(const std::string& name);

/// Ends a command that cannot write a file. It is an exception so that no caller can take a missing file for an empty
/// result. what() is ready to print.
struct WriteFailure : std::runtime_error {
  WriteFailure(const std::string& file, const std::string& why);
};

/// Writes a whole file, and creates its folders. Throws a WriteFailure.
void write_file(const std::string& file, std::string_view bytes);

class StagedFile;

/// Where the result goes: a file, or standard output where no name is given. Without finish(), a file stays as it was.
class Output {
 public:
  explicit Output(const std::string& file);
  ~Output();
  /// Says why the file cannot be written; empty if nothing has failed.
  [[nodiscard]] std::string failure() const;
  [[nodiscard]] std::ostream& stream();
  /// False, with the complaint printed, where not everything could be written.
  [[nodiscard]] bool finish();

 private:
  std::string file_name_;
  std::unique_ptr<StagedFile> file_;  // null: standard output
  std::ostream stream_;
};

}  // namespace heapsum
