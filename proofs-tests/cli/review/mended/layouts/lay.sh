#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# lay.sh NAME: lays out a Gradle build in the folder out/NAME, whose module a is built and correct.
set -e
here=$(realpath "$(dirname "$0")")
[ -d out/classes ] || javac -J-XX:TieredStopAtLevel=1 -g -d out/classes "$here/Fine.java" "$here/Faulty.java"
compiled=$(realpath out/classes)
mkdir "out/$1"
cd "out/$1"

# Both take the name of a class, and a folder of packages.
source_in() { mkdir -p "$2/${1,}" && cp "$here/$1.java" "$2/${1,}" && touch -d '1 hour ago' "$2/${1,}/$1.java"; }
class_in() { mkdir -p "$2" && cp -r "$compiled/${1,}" "$2"; }
gradle() {
  source_in Fine root/a/src/main/java && class_in Fine root/a/build/classes/java/main
  printf 'include("a")\n%s\n' "$2" >"root/$1"
}
built_beside() { source_in Faulty b/src/main/java && class_in Faulty b/build/classes/java/main; }
unbuilt_extra() { gradle settings.gradle '' && source_in Faulty root/a/extra && echo "$2" >"root/a/$1"; }

case $1 in
  optional) gradle settings.gradle "if (file('local.gradle').exists()) {
  apply from: 'local.gradle'
}" ;;
  named) gradle settings.gradle "def shared = file('repositories.gradle')
apply from: shared" && echo "rootProject.name = 'all'" >root/repositories.gradle ;;
  kotlin) gradle settings.gradle.kts 'apply(from = "names.gradle.kts")' && echo 'rootProject.name = "all"' >root/names.gradle.kts ;;
  rooted) gradle settings.gradle "apply from: new File(settingsDir, 'names.gradle')" && echo "rootProject.name = 'all'" >root/names.gradle ;;
  targeted) gradle settings.gradle "apply from: 'names.gradle', to: settings" && echo "rootProject.name = 'all'" >root/names.gradle ;;
  archive) gradle settings.gradle '' && echo "task sources(type: Jar) { from sourceSets.main.java.srcDirs }
def all = files(sourceSets.main.java.srcDirs)" >root/a/build.gradle ;;
  computed) gradle settings.gradle "['a'].each { include it }" && mkdir root/docs ;;
  plain) unbuilt_extra build.gradle "sourceSets.main.java.srcDir 'extra'" ;;
  compared) unbuilt_extra build.gradle "if (project.name == 'a') sourceSets.main.java.srcDir 'extra'" ;;
  braced) unbuilt_extra build.gradle "if (project.name == 'a') { sourceSets.main.java.srcDir 'extra' }" ;;
  passed) unbuilt_extra build.gradle.kts 'sourceSets.named("main", { java.srcDir("extra") })' ;;
  script) unbuilt_extra build.gradle "apply from: 'folders.gradle'" && echo "sourceSets.main.java.srcDir 'extra'" >root/a/folders.gradle ;;
  variable) unbuilt_extra build.gradle "def scripts = \"\$rootDir/a\"
apply from: \"\$scripts/folders.gradle\"" && echo "sourceSets.main.java.srcDir 'extra'" >root/a/folders.gradle ;;
  remote) unbuilt_extra build.gradle "apply from: 'https://example.invalid/folders.gradle'" ;;
  harmless) gradle settings.gradle '' && echo "apply from: 'tasks.gradle'" >root/a/build.gradle && echo "task hello {}" >root/a/tasks.gradle ;;
  block) gradle settings.gradle "apply { from 'modules.gradle' }" && echo "includeFlat 'b'" >root/modules.gradle && built_beside ;;
  guarded) gradle settings.gradle "if (file('modules.gradle').exists()) apply from: 'modules.gradle'" && echo "includeFlat 'b'" >root/modules.gradle && built_beside ;;
esac
