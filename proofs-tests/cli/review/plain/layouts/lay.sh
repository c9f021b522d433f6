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
dollar='$'

case $1 in
  usual)
    gradle settings.gradle "pluginManagement { repositories { gradlePluginPortal() } }
rootProject.name = 'all'"
    echo "sourceSets { main { java { srcDirs = ['src/main/java'] }; resources { srcDirs = [extra] } } }
javadoc { source = sourceSets.main.java.srcDirs }" >root/a/build.gradle ;;
  reported)
    gradle settings.gradle ''
    echo "jacocoTestReport { sourceDirectories.setFrom(sourceSets.main.java.srcDirs as List) }" >root/a/build.gradle ;;
  schemas)
    gradle settings.gradle ''
    echo "def schemas = 'src/main/proto'
sourceSets { main { proto { srcDir schemas } } }" >root/a/build.gradle ;;
  called)
    gradle settings.gradle.kts ''
    echo 'sourceSets["main"].java.srcDirs(listOf("src/main/java").map { file(it) })' >root/a/build.gradle.kts ;;
  manual) gradle settings.gradle "include 'docs'" && mkdir -p root/docs && echo "plugins { id 'base' }" >root/docs/build.gradle &&
    source_in Faulty root/docs/snippets ;;
  bom) maven b && pom b "$parent<packaging>pom</packaging>" ;;
  revision) maven b && pom b "$parent<artifactId>b_$dollar{scala}</artifactId>" && source_in Faulty b/src/main/java ;;
  helper)
    maven b "<build><plugins><plugin><artifactId>build-helper-maven-plugin</artifactId><configuration><sources><source>more</source></sources></configuration></plugin></plugins></build>"
    pom b "$parent" && source_in Faulty b/more ;;
  applied) gradle settings.gradle "apply from: 'modules.gradle'" && echo "includeFlat 'b'" >root/modules.gradle && built_beside ;;
  listed) gradle settings.gradle "['b'].each { include it }" && source_in Faulty root/b/code &&
    echo "subprojects { sourceSets.main.java.srcDirs = ['code'] }" >root/build.gradle ;;
  lines) gradle settings.gradle "include 'c',
        'b'
project(':b').projectDir = file('../b')" && mkdir root/c && built_beside ;;
  composite) gradle settings.gradle "includeBuild '../b'" && built_beside && touch b/settings.gradle ;;
esac
