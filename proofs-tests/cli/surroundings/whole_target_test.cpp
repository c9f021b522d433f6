// SPDX-License-Identifier: Apache-2.0
// Everything below a target is analysed, or is named as not analysed.
#include "cases.hpp"

namespace heapsum::testing::whole_target_test {
namespace {

using WholeTarget = CopiedCases;

TEST_F(WholeTarget, HasLinkedFoldersAndNamesBrokenLinks) {
  expect("cd linked; ln -s .. src/up; ln -s . src/app/again; bounded check src", 0);
  expect("cd linked; ln -s ../common/util src/util; bounded check src", 10, "Mean");
  expect("cd linked; rm -r common; bounded check src", 5, "src/util cannot be read");
  expect("cd linked; bounded scan src --format sarif 2>/dev/null", 0, "src/util cannot be read");
}

TEST_F(WholeTarget, NamesABrokenLinkToAClassFile) {
  expect(
      "cd releases; javac -g -d target/classes src/main/java/pool/*; rm -r src/main/java11; "
      "bounded check .",
      0);
  expect("ln -s gone releases/target/classes/pool/Limit.class", 0);
  for (const std::string target : {".", "target/classes", "pool -cp target/classes"})
    expect("cd releases; bounded check " + target, 5, "Limit.class cannot be read");
}

TEST_F(WholeTarget, NamesCodeForOtherReleases) {
  expect("cd releases; javac -g -d target/classes src/main/java/pool/*; bounded check .", 5,
         "java11/pool/Size.java");
  expect("cd releases; commit; echo >> src/main/java11/pool/Size.java; bounded equiv --git HEAD .",
         2, "Size.java: error: has changed");
  expect(
      "cd releases; javac -g -d target/classes/META-INF/versions/11 src/main/java11/pool/*; rm -r "
      "src; bounded check .",
      5, "versions/11/pool/Size.class");
}

TEST_F(WholeTarget, HasTheSourceFoldersThatABuildFileAdds) {
  expect(
      "cd releases; rm -r src/main/java11; cp -r ../linked/common .; javac -g -d target/classes "
      "src/main/java/pool/*",
      0);
  write("releases/build.gradle", "sourceSets {\n  main { }\n  test { java.srcDir 'common' }\n}\n");
  expect("bounded check releases", 0);
  write("releases/build.gradle",
        "sourceSets {\n  main {\n    java.srcDirs += ['x', 'common']\n  }\n}\n");
  expect("bounded check releases", 5, "Mean.java is not built");
  write("releases/pom.xml",
        "<project><source>17</source><source>${basedir}/common</source></project>");
  expect("rm releases/build.gradle; bounded check releases", 5, "Mean.java is not built");
}

TEST_F(WholeTarget, HasTheOldCommitOfASubmodule) {
  write("vendored/.gitmodules", "[submodule \"lib\"]\n\tpath = lib\n\turl = ./lib\n");
  const std::string equiv = "bounded equiv --git HEAD src -cp lib";
  expect("cd vendored; (cd lib; commit); commit; " + equiv, 0);
  expect("cd vendored; (cd lib; sed -i s/20/25/ scale/Steps.java; commit); " + equiv, 10);
  expect("git clone -q vendored clone; cd clone; " + equiv, 2, "git submodule update");
  expect("cd clone; rm -r src; cp -r ../linked/src .; bounded check .", 5, "the submodule lib");
}

TEST_F(WholeTarget, HasTheOldFilesBehindAnAbsoluteLink) {
  expect(
      "cd vendored; ln -s $PWD/lib/scale src/scale; commit; sed -i s/20/25/ lib/scale/*; bounded "
      "equiv --git HEAD src",
      10);
}

TEST_F(WholeTarget, IsFollowedThroughARenameAndAPartialCloneGetsAHint) {
  expect("cd linked; commit; git mv src code; commit; bounded equiv --git HEAD~ code", 0,
         "equivalent");
  expect(
      "git clone -q --depth 1 file://$PWD/linked clone; cd clone; bounded equiv --git HEAD~ code",
      2, "shallow");
  expect("cd clone; git sparse-checkout set code; bounded equiv --git HEAD .", 2,
         "sparse clone lacks");
  expect("cd clone; bounded equiv --git HEAD code", 0, "equivalent");
}

}  // namespace
}  // namespace heapsum::testing::whole_target_test
