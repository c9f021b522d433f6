# Each src/java/PATH.java is part of the program: `#include <embedded/PATH.java.inc>` is its text, as a string literal.
file(GLOB_RECURSE java_sources RELATIVE ${PROJECT_SOURCE_DIR}/src/java CONFIGURE_DEPENDS src/java/*.java)
list(FILTER java_sources EXCLUDE REGEX "^models/")
foreach(source IN LISTS java_sources)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS src/java/${source})
  file(READ src/java/${source} java_text)
  file(CONFIGURE OUTPUT generated/embedded/${source}.inc CONTENT "R\"heapsum_java(@java_text@)heapsum_java\"\n" @ONLY)
endforeach()

# The sources of the helper's fuzzer, as pairs of a file name and a text.
list(FILTER java_sources INCLUDE REGEX "^jvm/helper/(fuzzing/|walks/|Branches)")
list(TRANSFORM java_sources REPLACE "^(.*/([^/]*))$" "{\"\\2\",\n#include <embedded/\\1.inc>\n},\n")
list(JOIN java_sources "" java_text)
file(CONFIGURE OUTPUT generated/embedded/fuzzer_sources.inc CONTENT "@java_text@" @ONLY)

# The models are one generated file, so that a change of one compiles no other C++.
find_program(HEAPSUM_JAVAC javac HINTS $ENV{JAVA_HOME}/bin REQUIRED)
file(GLOB_RECURSE model_files CONFIGURE_DEPENDS src/java/models/required/*.java src/java/models/faster/*.java src/java/models/abstract/*.java
     src/java/models/elements/*.java src/java/lower/models/texts/*.txt)
file(CONFIGURE OUTPUT generated/model_files.txt CONTENT "${model_files}")  # changes when a model is deleted
add_custom_command(OUTPUT embedded_models.cpp
  COMMAND ${CMAKE_COMMAND} -DOUT=embedded_models.cpp -DROOT=${PROJECT_SOURCE_DIR} -DJAVAC=${HEAPSUM_JAVAC}
          -P ${PROJECT_SOURCE_DIR}/cmake/compile_models.cmake
  DEPENDS ${model_files} ${PROJECT_BINARY_DIR}/generated/model_files.txt cmake/compile_models.cmake)
target_sources(heapsum_models PRIVATE ${PROJECT_BINARY_DIR}/embedded_models.cpp)
set_source_files_properties(${PROJECT_BINARY_DIR}/embedded_models.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)

foreach(room drivers jml jvm projects)
  target_include_directories(heapsum_${room} PRIVATE ${PROJECT_BINARY_DIR}/generated)
endforeach()
