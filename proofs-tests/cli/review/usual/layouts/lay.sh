#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# lay.sh NAME: lays out a Gradle build in the folder out/NAME, whose module a is built and may have an unbuilt folder.
set -e
here=$(realpath "$(dirname "$0")")
[ -d out/classes ] || javac -J-XX:TieredStopAtLevel=1 -g -d out/classes "$here/Fine.java"
mkdir -p "out/$1"/{gradle,a/src/main/java/fine,a/build/classes/java/main}
cd "out/$1"
cp "$here/Fine.java" a/src/main/java/fine
touch -d '1 day ago' a/src/main/java/fine/Fine.java
cp -r ../classes/fine a/build/classes/java/main
echo "include 'a'" >settings.gradle
echo "task hello {}" >gradle/tasks.gradle
printf '%s\n' "apply plugin: 'java'" "sourceSets.main.java.srcDir 'extra'" >gradle/folders.gradle
echo "task release {}" >a/publish.gradle

extra() { mkdir -p a/extra/faulty && cp "$here/Faulty.java" a/extra/faulty; }

case $1 in
  bare) cat >a/build.gradle <<'END' ;;
apply from: "$rootProject.projectDir/gradle/tasks.gradle"
END
  commented) cat >a/build.gradle <<'END' ;;
// apply from: 'old.gradle'
apply from: file("${rootDir}/gradle/tasks.gradle")
END
  wrapped) cat >a/build.gradle.kts <<'END' ;;
apply {
  plugin("java")
  from("$rootDir/gradle/tasks.gradle")
}
END
  guard) cat >a/build.gradle <<'END' ;;
if (file('signing.gradle').exists()) apply from: 'signing.gradle'
END
  own) cat >build.gradle <<'END' ;;
project(':a') {
  apply from: 'publish.gradle'
}
END
  signing) cat >build.gradle <<'END' ;;
configure(subprojects) {
  apply plugin: 'java'
  apply from: rootProject.file('gradle/tasks.gradle')
}
END
  publishing) cat >a/build.gradle <<'END' ;;
apply plugin: 'maven-publish'
apply from: 'publish.gradle'
publishing { publications { maven(MavenPublication) { from components.java } } }
END
  receiver) extra && cat >a/build.gradle.kts <<'END' ;;
project.apply {
  from("$rootDir/gradle/folders.gradle")
}
END
  lines) extra && cat >a/build.gradle.kts <<'END' ;;
apply(
  from = "$rootDir/gradle/folders.gradle"
)
END
  present) extra && cat >a/build.gradle <<'END' ;;
if (rootProject.file('gradle/folders.gradle').exists()) {
  apply from: rootProject.file('gradle/folders.gradle')
}
END
  loop) extra && cat >build.gradle <<'END' ;;
subprojects.each { module ->
  module.apply from: "$rootDir/gradle/folders.gradle"
}
END
  java) extra && cat >build.gradle <<'END' ;;
subprojects {
  plugins.withId('java') {
    apply from: "$rootDir/gradle/folders.gradle"
  }
}
END
  early) extra && cat >settings.gradle <<'END' ;;
include 'a'
gradle.beforeProject { module ->
  module.apply from: "$rootDir/gradle/folders.gradle"
}
END
  direct) extra && cat >build.gradle <<'END' ;;
project(':a').apply from: "$rootDir/gradle/folders.gradle"
END
esac
