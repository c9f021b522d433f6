# SPDX-License-Identifier: Apache-2.0
# Lowers the optimization of the build with the mutants' switches, which takes longer to compile than to run.
# mutant_build.py passes this file as CMAKE_PROJECT_INCLUDE. The lists of modules are those of cmake/precompiled.cmake.
add_compile_options(-w)

function(set_level target level)
  get_target_property(options ${target} COMPILE_OPTIONS)
  list(FILTER options EXCLUDE REGEX "^-O")
  set_property(TARGET ${target} PROPERTY COMPILE_OPTIONS ${options} ${level})
endfunction()

function(lower_levels)
  foreach(module IN LISTS each_step)
    set_level(heapsum_${module} -O1)
  endforeach()
  foreach(module IN LISTS on_machine cold)
    set_level(heapsum_${module} -O0)
    set_level(heapsum -O0)
  endforeach()
endfunction()
cmake_language(DEFER CALL lower_levels)
