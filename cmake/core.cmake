# heapsum-core has run, diff and compare for Javalite. It is linked from the objects of the full build that need no Java, so both
# builds share a folder, and the linker checks in each of them that the core stands alone.
if(NOT CMAKE_UNITY_BUILD)
  return()
endif()
set(objects "")
# Without a target of its own, a generated source waits for all modules that its module sees.
add_custom_target(generated_sources DEPENDS page_assets.cpp commit.cpp source_digest.cpp)
foreach(room IN LISTS HEAPSUM_CORE_ROOMS)
  list(APPEND objects "$<FILTER:$<TARGET_OBJECTS:heapsum_${room}>,EXCLUDE,/unity_full_|/cmake_pch>")
endforeach()
# The lists of commands and front ends are compiled again, as one unit (base/edition.hpp).
add_executable(heapsum-core EXCLUDE_FROM_ALL
  src/cli/main.cpp src/cli/cli.cpp src/options/parse.cpp src/programs/front_ends.cpp)
target_compile_definitions(heapsum-core PRIVATE HEAPSUM_CORE_BUILD)
target_compile_options(heapsum-core PRIVATE -O0)
target_include_directories(heapsum-core PRIVATE include src/options)
# As sources or libraries, the objects would make it depend on their whole modules.
target_link_options(heapsum-core PRIVATE ${objects})
set_property(TARGET heapsum-core PROPERTY LINK_DEPENDS ${objects})
target_link_libraries(heapsum-core PRIVATE fmt::fmt CLI11::CLI11 ${Z3} ${CRYPTO} ZLIB::ZLIB Threads::Threads)
if(ICONV)
  target_link_libraries(heapsum-core PRIVATE ${ICONV})
endif()
set_target_properties(heapsum-core PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
