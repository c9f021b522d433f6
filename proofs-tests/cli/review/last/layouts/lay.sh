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
echo "subprojects { apply from: rootProject.file('gradle/folders.gradle') }" >gradle/all.gradle

extra() { mkdir -p a/extra/faulty && cp "$here/Faulty.java" a/extra/faulty; }

case $1 in
  rootfile) cat >a/build.gradle <<'END' ;;
apply from: rootProject.file('gradle/tasks.gradle')
END
  rootdir) cat >a/build.gradle <<'END' ;;
apply from: "$rootDir/gradle/tasks.gradle"
END
  qualified) cat >a/build.gradle <<'END' ;;
apply from: "${rootProject.rootDir}/gradle/tasks.gradle"
END
  dotted) cat >a/build.gradle <<'END' ;;
apply from: '../gradle/tasks.gradle'
END
  kotlin) cat >a/build.gradle.kts <<'END' ;;
apply(from = rootProject.file("gradle/tasks.gradle"))
END
  scoped) cat >a/build.gradle.kts <<'END' ;;
tasks.create<Jar>("sourcesJar").apply {
  from(sourceSets["main"].allSource)
}
END
  copying) cat >a/build.gradle.kts <<'END' ;;
val notices = copySpec().apply {
  from(configurations.runtimeClasspath)
}
END
  everywhere) cat >build.gradle <<'END' ;;
subprojects {
  apply plugin: 'java'
  apply from: "$rootDir/gradle/tasks.gradle"
}
END
  plugin) cat >a/build.gradle <<'END' ;;
apply plugin: 'java'
jar { from sourceSets.main.allSource }
END
  optional) cat >a/build.gradle <<'END' ;;
if (file('local.gradle').exists()) {
  apply from: 'local.gradle'
}
END
  oneline) cat >a/build.gradle <<'END' ;;
if (hasProperty('release')) apply from: new File(rootDir, 'gradle/tasks.gradle')
END
  shared) extra && cat >a/build.gradle <<'END' ;;
apply from: rootProject.file('gradle/folders.gradle')
END
  children) extra && cat >build.gradle <<'END' ;;
subprojects {
  apply from: "$rootDir/gradle/folders.gradle"
}
END
  configured) extra && cat >build.gradle <<'END' ;;
def javaProjects = subprojects.findAll { it.name != 'docs' }
configure(javaProjects) {
  apply plugin: 'java'
  apply from: "$rootDir/gradle/folders.gradle"
}
END
  property) extra && cat >a/build.gradle <<'END' ;;
apply from: "$scriptsDir/folders.gradle"
END
  joined) extra && cat >a/build.gradle <<'END' ;;
apply from: rootDir.path + '/gradle/folders.gradle'
END
  rooted) extra && cat >a/build.gradle <<'END' ;;
apply from: project(':').file('gradle/folders.gradle')
END
  parent) extra && cat >a/build.gradle <<'END' ;;
apply from: parent.file('gradle/folders.gradle')
END
  chained) extra && cat >build.gradle <<'END' ;;
apply from: 'gradle/all.gradle'
END
  hidden) extra && cat >build.gradle <<'END' ;;
def scripts = "$rootDir/gradle"
apply from: "$scripts/all.gradle"
END
  each) extra && cat >a/build.gradle <<'END' ;;
fileTree("$rootDir/gradle").matching { include 'folders.gradle' }.each { apply from: it }
END
  absent) extra && cat >a/build.gradle <<'END' ;;
apply from: '../conventions/folders.gradle'
END
esac
