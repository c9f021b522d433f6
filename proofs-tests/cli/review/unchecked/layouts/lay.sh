#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# lay.sh NAME: lays out a build in the folder out/NAME, whose module a is built and correct.
set -e
here=$(realpath "$(dirname "$0")")
[ -d out/classes ] || javac -J-XX:TieredStopAtLevel=1 -g -d out/classes "$here/Fine.java" "$here/Faulty.java"
compiled=$(realpath out/classes)
mkdir "out/$1"
cd "out/$1"

# Both take the name of a class, and a folder of packages.
source_in() { mkdir -p "$2/${1,}" && cp "$here/$1.java" "$2/${1,}" && touch -d '1 hour ago' "$2/${1,}/$1.java"; }
class_in() { mkdir -p "$2" && cp -r "$compiled/${1,}" "$2"; }
pom() { mkdir -p "$1" && echo "<project>$2</project>" >"$1/pom.xml"; }
maven() {
  source_in Fine a/src/main/java && class_in Fine a/target/classes && pom a ''
  pom . "<artifactId>all</artifactId><packaging>pom</packaging><modules><module>a</module><module>$1</module></modules>$2"
}
gradle() {
  source_in Fine root/a/src/main/java && class_in Fine root/a/build/classes/java/main
  printf 'include("a")\n%s\n' "$2" >"root/$1"
}
built_beside() { source_in Faulty b/src/main/java && class_in Faulty b/build/classes/java/main; }
parent='<parent><artifactId>all</artifactId></parent>'
remote='<parent><artifactId>far</artifactId><relativePath/></parent>'
dollar='$'

case $1 in
  inherited)
    maven b "<properties><code>java</code></properties><build><sourceDirectory>$dollar{code}</sourceDirectory></build>"
    pom b "$parent" && source_in Faulty b/java ;;
  four)
    maven b && pom b '<build><sources><source><scope>main</scope><directory>code</directory></source></sources></build>'
    source_in Faulty b/code && class_in Faulty b/target/classes && touch -d yesterday b/target/classes/*/* ;;
  four-tests)
    maven b && pom b '<build><sources><source><scope>test</scope><directory>code</directory></source></sources></build>'
    source_in Faulty b/code ;;
  missing) maven b ;;
  empty) maven b && mkdir b ;;
  unresolved) maven b && pom b "$remote<build><sourceDirectory>$dollar{code}</sourceDirectory></build>" ;;
  remote) maven b && pom b "$remote" && source_in Faulty b/java ;;
  resources)
    maven b && pom b "$remote<build><plugins><plugin><configuration><source>$dollar{java}</source></configuration></plugin></plugins></build>"
    source_in Faulty b/src/test/java ;;
  artifact) maven "$dollar{project.artifactId}-b" && pom all-b '' && class_in Faulty all-b/target/classes ;;
  template) maven a && pom samples/web '<%= name %>' && source_in Faulty samples/web/src/main/java ;;
  unnamed) maven a && pom b '' && source_in Faulty b/src/main/java ;;
  moved) gradle settings.gradle "include ':x:b'; project(':x:b').projectDir = new File(rootDir, '../b')" && built_beside ;;
  kotlin) gradle settings.gradle.kts "include(\"b\")
project(\":b\").projectDir =
    file(\"${dollar}rootDir/../b\")" && built_beside ;;
  flat) gradle settings.gradle "includeFlat 'b'" && built_beside ;;
  computed) gradle settings.gradle "rootProject.children.each { it.projectDir = file(\"../${dollar}it.name\") }" ;;
  absent) gradle settings.gradle "include 'b'" ;;
  commented) gradle settings.gradle "// includeFlat 'b'
/* include 'c' */ ['a'].each { include it }" && built_beside ;;
  shared)
    gradle settings.gradle "include 'b'" && source_in Faulty root/b/code
    echo "subprojects { sourceSets { main { java { srcDirs = ['code'] } } } }" >root/build.gradle ;;
  variable) gradle settings.gradle '' && echo 'sourceSets.main.java.srcDir(extra)' >root/a/build.gradle ;;
  generated)
    gradle settings.gradle ''
    printf '%s\n' "sourceSets.main.java.srcDir \"${dollar}buildDir/made\"" 'javadoc { source = sourceSets.main.java.srcDirs }' >root/a/build.gradle ;;
  *) exit 1 ;;
esac
