// SPDX-License-Identifier: Apache-2.0
// `equiv --accept arrays` covers the arrays that the user's code asks for, and not the capacity of a collection.
#include "cases.hpp"

namespace heapsum::testing::accepted_copies_test {
namespace {

class AcceptedCopies : public CopiedCases {
 protected:
  void write_versions(const std::string& before, const std::string& after) {
    expect("mkdir -p before after", 0);
    const std::string head =
        "import java.util.*;\npublic class T { public static int m(int n) { if (n < 1 || n > 999) "
        "return 0; ";
    write("before/T.java", head + before + " } }");
    write("after/T.java", head + after + " } }");
  }
};

TEST_F(AcceptedCopies, MakeVersionsEquivalentWithinBounds) {
  write_versions("return Arrays.copyOf(new int[] {7}, n)[0];",
                 "return Arrays.copyOfRange(new int[] {0, 7}, 1, n + 1)[0];");
  expect("bounded equiv before after --accept k,unwind,arrays", 0, "within bounds");
  expect("bounded equiv before after --accept k,unwind", 5, "--max-array-length");
}

TEST_F(AcceptedCopies, DoNotIncludeTheGrowthOfAList) {
  const std::string grows = "new ArrayList<String>(1).ensureCapacity(n); ";
  write_versions(grows + "return n + n;", grows + "return 2 * n;");
  expect("bounded equiv before after --accept k,unwind,arrays", 5,
         "an array that a library allocates");
}

}  // namespace
}  // namespace heapsum::testing::accepted_copies_test
