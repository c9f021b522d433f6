# One executable for each kind of claim (see README.md). Many files are compiled as one, so each test file has a namespace of
# its own. Targets: `tests`, `sanitized_tests` and `core_sanitized_tests` (cmake/variants.cmake). `tests_listed` builds only
# what the fast tier needs, and `core_tests` (core.cmake) what its first stage does.
find_package(GTest REQUIRED)
find_package(rapidcheck REQUIRED)
find_package(Python3 REQUIRED COMPONENTS Interpreter)
find_program(HEAPSUM_LLD ld.lld)
if(HEAPSUM_LLD)
  add_link_options(-fuse-ld=lld)
endif()

set(in_process unit rules laws theorems papers)
set(end_to_end cli java)
set(folders_of_cli browser install fuzz)
set(folders_of_theorems coq)
add_subdirectory(coq)

add_library(test_headers INTERFACE)
target_include_directories(test_headers INTERFACE support rules ${PROJECT_SOURCE_DIR}/include)
target_compile_options(test_headers INTERFACE ${HEAPSUM_CHECKS})
target_link_libraries(test_headers INTERFACE fmt::fmt nlohmann_json::nlohmann_json GTest::gtest rapidcheck rapidcheck_gtest)

set(core_list ${PROJECT_SOURCE_DIR}/cmake/core_tests.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${core_list})
file(STRINGS ${core_list} core_patterns REGEX "^[+] ")
file(STRINGS ${core_list} later_patterns REGEX "^- ")
foreach(patterns core_patterns later_patterns)
  list(TRANSFORM ${patterns} REPLACE "^[-+] " "")
  list(JOIN ${patterns} "|" ${patterns})
endforeach()

# add_test_objects(NAME LEVEL SOURCES...): LEVEL is O1 for code that computes, and O0 for code that only calls and compares.
function(add_test_objects name level)
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${ARGN})
  set_target_properties(${name} PROPERTIES UNITY_BUILD_MODE GROUP)
  target_compile_options(${name} PRIVATE -${level})
  target_link_libraries(${name} PRIVATE test_headers)
  if(CMAKE_UNITY_BUILD)
    target_precompile_headers(${name} REUSE_FROM test_pch_${level})
  endif()
  # Each unit instantiates the same library templates again, so a kind of test has only two: the core's files, and the others.
  foreach(source IN LISTS ARGN)
    file(RELATIVE_PATH path ${CMAKE_CURRENT_SOURCE_DIR} ${source})
    set(unit full)
    if(path MATCHES "^(${core_patterns})" AND NOT path MATCHES "^(${later_patterns})")
      set(unit core)
      # The helpers in these folders have no namespaces of their own, and their names would clash with those in the others.
      if(path MATCHES "^(support|rules/steps)/[^/]*$")
        set(unit core_helpers)
      endif()
    endif()
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${unit})
  endforeach()
endfunction()

# Only libraries are precompiled: no edit in this tree makes the header stale.
file(CONFIGURE OUTPUT empty.cpp CONTENT "")
foreach(level O0 O1)
  add_library(test_pch_${level} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/empty.cpp)
  target_compile_options(test_pch_${level} PRIVATE -${level})
  target_link_libraries(test_pch_${level} PRIVATE test_headers)
  target_precompile_headers(test_pch_${level} PRIVATE
    <algorithm> <chrono> <deque> <filesystem> <fstream> <functional> <map> <random> <regex> <set> <span> <thread>
    <unordered_map> <unordered_set> <variant> <fmt/format.h> <fmt/ranges.h> <nlohmann/json.hpp> <gtest/gtest.h> <rapidcheck.h>)
endforeach()

file(GLOB_RECURSE support CONFIGURE_DEPENDS support/*.cpp)
add_test_objects(test_support O1 ${support})
# Its Type and Variable are Java's, and those of the files beside it are Javalite's.
set_source_files_properties(support/generate/java_maker.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# The one file that knows where the tree is, so that the compiler cache serves all others to every checkout.
set(javac_archive ${CMAKE_CURRENT_BINARY_DIR}/javac.jsa)
set_source_files_properties(support/tool_run.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
set_property(SOURCE support/tool_run.cpp PROPERTY COMPILE_DEFINITIONS "HEAPSUM_ROOT=\"${PROJECT_SOURCE_DIR}\""
  "HEAPSUM_BINARY=\"${PROJECT_BINARY_DIR}/heapsum\"" "HEAPSUM_JAVAC_ARCHIVE=\"${javac_archive}\"")

# These laws are about templates, whose code is in the test's object file. The sanitizers must see that file.
file(GLOB template_laws laws/persistent_vector_test.cpp laws/sparse_table_test.cpp laws/index_table_test.cpp)
add_library(template_laws_sanitized OBJECT EXCLUDE_FROM_ALL ${template_laws})
target_compile_options(template_laws_sanitized PRIVATE -O1 -g1 ${HEAPSUM_SANITIZERS})
target_link_libraries(template_laws_sanitized PRIVATE test_headers)
add_test_objects(template_laws_checked O1 ${template_laws})

foreach(kind IN LISTS in_process end_to_end)
  set(patterns ${kind} ${folders_of_${kind}})
  list(TRANSFORM patterns APPEND /*_test.cpp)
  if(kind STREQUAL "rules")
    list(APPEND patterns rules/steps/*.cpp)
  endif()
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${patterns})
  list(REMOVE_ITEM sources ${template_laws})
  set(level O0)
  if(kind MATCHES "laws|theorems")
    set(level O1)
  endif()
  add_test_objects(${kind}_objects ${level} ${sources})
endforeach()
# Headers of the solver name each other from their module.
target_include_directories(laws_objects PRIVATE ${PROJECT_SOURCE_DIR}/src/core/solver)

include(core.cmake)
if(NOT HEAPSUM_FULL)
  return()
endif()

# A class data archive saves a third of each javac that a test starts. Where the JVM cannot write one, the tests go without it.
file(GLOB archive_sample ${PROJECT_SOURCE_DIR}/examples/java/*.java)
add_custom_command(OUTPUT ${javac_archive}
  COMMAND ${HEAPSUM_JAVAC} -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -J-XX:ArchiveClassesAtExit=${javac_archive} -J-Xlog:disable
          -g -encoding UTF-8 -d javac_sample ${archive_sample} > javac_sample.log 2>&1 || true
  DEPENDS ${HEAPSUM_JAVAC} COMMENT "Archiving the classes of javac")
add_custom_target(javac_archive DEPENDS ${javac_archive})

# add_tests(TARGET VARIANT BINARY_TARGET KINDS...): an executable of each kind in the build's folder TARGET, and the list of their cases
# for CTest. The linker keeps the first copy of an inline function, so the tests' own objects come last.
function(add_tests target variant binary)
  set(folder ${PROJECT_BINARY_DIR}/${target})
  set(lists "")
  string(REPLACE "core_" "" checks ${variant})
  foreach(kind IN LISTS ARGN)
    set(name ${kind}_${variant})
    set(label in-process)
    set(objects ${HEAPSUM_release_OBJECTS})
    if(kind IN_LIST end_to_end)
      set(label end-to-end)
    endif()
    if(label STREQUAL "in-process" OR variant STREQUAL "sanitized")
      set(objects ${HEAPSUM_${variant}_OBJECTS})
    endif()
    if(kind STREQUAL "laws")
      list(APPEND objects $<TARGET_OBJECTS:template_laws_${checks}>)
    endif()
    add_executable(${name} EXCLUDE_FROM_ALL ${objects} $<TARGET_OBJECTS:test_support> $<TARGET_OBJECTS:${kind}_objects>)
    set_target_properties(${name} PROPERTIES OUTPUT_NAME ${kind} RUNTIME_OUTPUT_DIRECTORY ${folder} LINKER_LANGUAGE CXX)
    target_link_libraries(${name} PRIVATE heapsum_tool heapsum_api heapsum_counting test_headers GTest::gtest_main)
    target_link_options(${name} PRIVATE ${HEAPSUM_${variant}_LINK})
    # A sanitized process takes longer to start than most cases take to run.
    set(joined "")
    if(label STREQUAL "in-process" AND checks STREQUAL "sanitized")
      set(joined --join-quick)
    endif()
    # Some cases are made from files, so the list is written at every build.
    add_custom_target(${name}_cases
      COMMAND Python3::Interpreter ${PROJECT_SOURCE_DIR}/tools/testing/list_cases.py $<TARGET_FILE:${name}>
              --label ${label} --binary $<TARGET_FILE:${binary}> --build ${PROJECT_BINARY_DIR} ${joined}
      DEPENDS ${binary})
    list(APPEND targets ${name}_cases)
    string(APPEND lists "include(${kind}.cmake OPTIONAL)\n")
  endforeach()
  add_custom_target(${target}_listed)
  add_dependencies(${target}_listed ${targets} javac_archive)
  add_custom_target(${target})
  add_dependencies(${target} ${target}_listed heapsum_library coq_model)
  file(CONFIGURE OUTPUT ${folder}/CTestTestfile.cmake CONTENT "${lists}")
endfunction()

add_tests(tests checked heapsum ${in_process} ${end_to_end})
add_dependencies(tests heapsum-core)
if(HEAPSUM_MPI)
  add_dependencies(tests heapsum-mpi)
endif()

# ./dev simulate
add_executable(cluster_simulation EXCLUDE_FROM_ALL
  bench/cluster/main.cpp bench/cluster/recording.cpp bench/cluster/simulation.cpp)
target_link_libraries(cluster_simulation PRIVATE heapsum_tool)
target_compile_options(cluster_simulation PRIVATE -O1)
set_target_properties(cluster_simulation PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
add_dependencies(tests cluster_simulation)

add_tests(sanitized_tests sanitized heapsum_sanitized_binary ${in_process} ${end_to_end})
add_tests(core_sanitized_tests core_sanitized heapsum ${in_process})
