// SPDX-License-Identifier: Apache-2.0
// No output destroys a file of the user, or opens it to others.
#include "cases.hpp"

namespace heapsum::testing::kept_files_test {
namespace {

using KeptFiles = CopiedCases;

TEST_F(KeptFiles, AReportReplacesNothingThatWasRead) {
  write("sources/Use.java", "class Use { static int of() { return Total.of(new int[0]); } }");
  expect(
      "javac -d lib sources/Total.java && jar cf lib.jar -C lib . && ln -s sources/Total.java link "
      "&& cksum sources/* lib/* lib.jar > sums",
      0);
  for (const std::string line :
       {"check sources --report json=sources/Total.java", "check sources --report sarif=link",
        "scan sources --write-baseline link", "check sources/Use.java -cp sources -o link",
        "check lib -o lib/Total.class", "check Total -cp lib.jar -o lib.jar"})
    expect("bounded " + line, 1, "it is an input");
  expect("bounded equiv sources sources -o link", 1, "replaces no source");
  expect("cksum sources/* lib/* lib.jar | cmp - sums", 0);
}

TEST_F(KeptFiles, ABaselineMayReplaceItself) {
  const std::string scan = "bounded scan Label.java --replay off --write-baseline known";
  expect(scan + " && " + scan + " --baseline known", 0);
}

TEST_F(KeptFiles, TestsWithoutAChecksumStayBesideTheNewOnes) {
  expect(
      "cp earlier-tests/* was; echo mine > earlier-tests/LabelBugTest.java.old; bounded scan "
      "Label.java --fail-on none -o earlier-tests",
      0, "is kept as");
  expect("cd earlier-tests; cmp ../was *.old2 && grep mine *.old && grep Checksum *.java", 0);
}

TEST_F(KeptFiles, AReplacedFileIsSyncedAndInheritsNoRightsFromItsFolder) {
  write("share.py", R"(import os, struct
entries = [(1, 7, -1), (2, 7, 4242), (4, 5, -1), (16, 7, -1), (32, 0, -1)]  # user 4242 may do everything
os.setxattr('.', 'system.posix_acl_default', struct.pack('<I', 2) + b''.join(struct.pack('<HHi', *e) for e in entries))
)");
  expect(
      "echo old > out; chmod 640 out; python3 share.py; ASAN_OPTIONS=detect_leaks=0 strace -o log "
      "-e trace=fsync,/rename heapsum run arguments.javalite -o out && head -1 log",
      0, "fsync");
  expect(
      R"(python3 -c 'import os; print(oct(os.stat("out").st_mode), "acl" in str(os.listxattr("out")))')",
      0, "640 False");
}

}  // namespace
}  // namespace heapsum::testing::kept_files_test
