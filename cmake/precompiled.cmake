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
# The first room that reads a list of headers compiles it for the others, at the level they all have: what a header defines
# keeps the level it was precompiled at.
macro(precompile target headers)
  # What runs once a command, a method or a path: the optimizer would cost more than it saves.
  target_compile_options(${target} PRIVATE -O1)
  if(${headers}_from)
    target_precompile_headers(${target} REUSE_FROM ${${headers}_from})
  else()
    target_precompile_headers(${target} PRIVATE ${${headers}})
    set(${headers}_from ${target})
  endif()
endmacro()

foreach(room IN LISTS HEAPSUM_ROOMS)
  if(room IN_LIST each_step)
    if(NOT room STREQUAL "semantics")  # its steps are the inner loop of every policy, and keep -O3
      target_compile_options(heapsum_${room} PRIVATE -O2)
    endif()
    if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
      target_compile_options(heapsum_${room} PRIVATE --param=large-unit-insns=200000)
    endif()
  elseif(room IN_LIST on_machine)
    precompile(heapsum_${room} machine)
  else()
    precompile(heapsum_${room} usual)
  endif()
endforeach()
precompile(heapsum-core machine)
if(HEAPSUM_FULL)
  precompile(heapsum machine)
endif()
