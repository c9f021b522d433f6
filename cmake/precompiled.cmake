# In a release build what nearly all files include is read once, ahead. Where each file is compiled with its own includes
# alone (the preset "apart"), the compiler says so if one is missing.
if(NOT CMAKE_UNITY_BUILD OR NOT CMAKE_BUILD_TYPE STREQUAL "Release")
  return()
endif()

set(usual <algorithm> <array> <bit> <chrono> <cstdint> <deque> <expected> <functional> <iterator> <limits> <map>
          <memory> <optional> <set> <span> <sstream> <string> <string_view> <tuple> <unordered_map> <unordered_set>
          <utility> <variant> <vector> <fmt/format.h> <fmt/ranges.h>)
# What works on a configuration of the machine reads all of its headers. Boost.Multiprecision and the JSON library stay
# out: g++ instantiates the templates of a precompiled header again in each unit, and few units need those two.
set(machine ${usual} <atomic> <iomanip> <iostream> <mutex> <numeric> <heapsum/explore/engine.hpp>)
set(on_machine unfold bisim certify counting report programs drivers task java jvm apps_check apps_testgen apps_contract apps_effects apps_enumerate
               apps_equiv apps_prob apps_scan closure api options cli naming projects findings attempts arguments tool)
# What runs at each step is optimized for speed and is few files, each large. A limit on how much a file may grow by
# inlining, made for files of usual length, would hold back what many files make together.
# The last three are the inner loops of a check of Java, and are not in the core build.
set(each_step base guard solver semantics explore classfile lower prover)
# These take about a hundredth of a profile or less, and -Og compiles them faster than -O1.
set(cold task options cli arguments tool api findings jml naming attempts apps_check apps_contract apps_effects apps_equiv apps_scan
         apps_testgen)
set(machine_of_cold ${machine})
# The first room that reads a list of headers compiles it for the others, at the level they all have: what a header defines
# keeps the level it was precompiled at.
macro(precompile target headers level)
  target_compile_options(${target} PRIVATE ${level})
  if(${headers}_from)
    target_precompile_headers(${target} REUSE_FROM ${${headers}_from})
  else()
    target_precompile_headers(${target} PRIVATE ${${headers}})
    set(${headers}_from ${target})
  endif()
endmacro()

# The first cold module has definitions of its own, which would make its header useless to the others.
file(CONFIGURE OUTPUT cold_headers.cpp CONTENT "")
add_library(cold_headers OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/cold_headers.cpp)
target_include_directories(cold_headers PRIVATE include)
target_link_libraries(cold_headers PRIVATE fmt::fmt)
precompile(cold_headers machine_of_cold -Og)

foreach(room IN LISTS HEAPSUM_ROOMS)
  if(room IN_LIST each_step)
    if(NOT room STREQUAL "semantics")  # its steps are the inner loop of every policy, and keep -O3
      target_compile_options(heapsum_${room} PRIVATE -O2)
    endif()
    if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
      target_compile_options(heapsum_${room} PRIVATE --param=large-unit-insns=200000)
    endif()
  elseif(room IN_LIST cold)
    precompile(heapsum_${room} machine_of_cold -Og)
  elseif(room IN_LIST on_machine)  # these run once a method or a path, where more than -O1 costs more than it saves
    precompile(heapsum_${room} machine -O1)
  else()
    precompile(heapsum_${room} usual -O1)
  endif()
endforeach()

# The linker keeps the first copy of an inline function, so the most optimized modules come first.
set(by_level semantics ${each_step} ${HEAPSUM_ROOMS})
list(REMOVE_DUPLICATES by_level)
list(REMOVE_ITEM by_level ${cold})
function(link_optimized_first program rooms)
  foreach(room IN LISTS by_level)
    if(room IN_LIST ${rooms})
      target_sources(${program} PRIVATE $<TARGET_OBJECTS:heapsum_${room}>)
    endif()
  endforeach()
endfunction()

precompile(heapsum-core machine -O1)
link_optimized_first(heapsum-core HEAPSUM_CORE_ROOMS)
if(HEAPSUM_FULL)
  precompile(heapsum machine -O1)
  link_optimized_first(heapsum HEAPSUM_ROOMS)
endif()
