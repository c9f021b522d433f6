# The target core_tests is the first stage of ./dev test: one executable with the files of cmake/core_tests.txt, whose cases start
# heapsum-core. It is linked from single objects, which the full build then uses again.
if(NOT CMAKE_UNITY_BUILD)
  return()
endif()
set(objects "")
foreach(room IN LISTS HEAPSUM_CORE_ROOMS)
  if(TARGET heapsum_${room}_checked)
    list(APPEND objects $<TARGET_OBJECTS:heapsum_${room}_checked>)
  elseif(NOT room MATCHES "^(options|cli)$")
    list(APPEND objects "$<FILTER:$<TARGET_OBJECTS:heapsum_${room}>,EXCLUDE,/cmake_pch>")
  endif()
endforeach()
foreach(tests test_support template_laws_checked rules_objects laws_objects theorems_objects papers_objects cli_objects)
  list(APPEND objects "$<FILTER:$<TARGET_OBJECTS:${tests}>,INCLUDE,/unity_core_|/tool_run>")
endforeach()

set(folder ${PROJECT_BINARY_DIR}/core_tests)
add_executable(core_cases EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/empty.cpp)
target_link_options(core_cases PRIVATE ${objects})
set_target_properties(core_cases PROPERTIES LINK_DEPENDS "${objects}" OUTPUT_NAME core RUNTIME_OUTPUT_DIRECTORY ${folder})
target_link_libraries(core_cases PRIVATE test_headers GTest::gtest_main ${Z3} ${CRYPTO} ${UTF8PROC} ZLIB::ZLIB Threads::Threads)
if(ICONV)
  target_link_libraries(core_cases PRIVATE ${ICONV})
endif()

# A case that runs a shell line finds the binary by the name heapsum.
add_custom_target(core_tests
  COMMAND ${CMAKE_COMMAND} -E create_symlink $<TARGET_FILE:heapsum-core> ${folder}/heapsum
  COMMAND Python3::Interpreter ${PROJECT_SOURCE_DIR}/tools/testing/list_cases.py $<TARGET_FILE:core_cases>
          --label first-stage --binary ${folder}/heapsum --build ${PROJECT_BINARY_DIR}
  DEPENDS heapsum-core)
file(CONFIGURE OUTPUT ${folder}/CTestTestfile.cmake CONTENT "include(core.cmake OPTIONAL)\n")
