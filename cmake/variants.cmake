# Further builds of the modules for the tests, beside the release binary and in the same build folder.
#
#   release         the modules of the binary, as they are
#   checked         the core with HS_DCHECK and libstdc++'s assertions; the other modules come from the release build
#   sanitized       every module with those checks and the address and undefined-behaviour sanitizers
#   core_sanitized  the machine, the solver and the readers of files from `sanitized`, and the other modules from `checked`
#
# HEAPSUM_<variant>_OBJECTS lists a variant's object files, and HEAPSUM_<variant>_LINK its linker options. The linker takes
# these objects in place of the release archives' members. Nothing is built until a test needs it.
set(HEAPSUM_CORE base guard syntax semantics solver explore bisim counting prover analysis)
set(HEAPSUM_SANITIZED_CORE base guard semantics solver explore syntax classfile jml cluster)
set(HEAPSUM_CHECKS -UNDEBUG -D_GLIBCXX_ASSERTIONS)
set(HEAPSUM_SANITIZERS -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
set(HEAPSUM_sanitized_LINK ${HEAPSUM_SANITIZERS})
set(HEAPSUM_core_sanitized_LINK ${HEAPSUM_SANITIZERS})

function(add_to_variant variant module)
  set(original heapsum_${module})
  set(copy ${original}_${variant})
  get_target_property(sources ${original} SOURCES)
  add_library(${copy} OBJECT EXCLUDE_FROM_ALL ${sources})
  set_target_properties(${copy} PROPERTIES UNITY_BUILD_MODE GROUP)
  target_include_directories(${copy} PRIVATE $<TARGET_PROPERTY:${original},INCLUDE_DIRECTORIES>)
  target_compile_definitions(${copy} PRIVATE $<TARGET_PROPERTY:${original},COMPILE_DEFINITIONS>)
  target_compile_options(${copy} PRIVATE ${HEAPSUM_CHECKS} ${ARGN})
  set(HEAPSUM_${variant}_OBJECTS ${HEAPSUM_${variant}_OBJECTS} $<TARGET_OBJECTS:${copy}> PARENT_SCOPE)
endfunction()

foreach(module IN LISTS HEAPSUM_CORE)
  if(NOT module IN_LIST HEAPSUM_ROOMS)
    continue()
  endif()
  add_to_variant(checked ${module} -O1)
  add_to_variant(sanitized ${module} -Og -g1 ${HEAPSUM_SANITIZERS})
endforeach()
# -Og compiles instrumented code faster than both -O0 and -O1.
foreach(module IN LISTS HEAPSUM_ROOMS)
  list(APPEND HEAPSUM_release_OBJECTS $<TARGET_OBJECTS:heapsum_${module}>)
  if(NOT module IN_LIST HEAPSUM_CORE)
    list(APPEND HEAPSUM_checked_OBJECTS $<TARGET_OBJECTS:heapsum_${module}>)
    add_to_variant(sanitized ${module} -Og -g1 ${HEAPSUM_SANITIZERS})
  endif()
endforeach()

if(NOT HEAPSUM_FULL)
  return()
endif()

# The linker keeps the first copy of an inline function, which must be a sanitized one.
set(HEAPSUM_core_sanitized_OBJECTS ${HEAPSUM_checked_OBJECTS})
foreach(module IN LISTS HEAPSUM_SANITIZED_CORE)
  list(FILTER HEAPSUM_core_sanitized_OBJECTS EXCLUDE REGEX ":heapsum_${module}(_checked)?>")
  list(PREPEND HEAPSUM_core_sanitized_OBJECTS $<TARGET_OBJECTS:heapsum_${module}_sanitized>)
endforeach()

add_executable(heapsum_sanitized_binary EXCLUDE_FROM_ALL src/commands/main.cpp src/commands/start.cpp ${HEAPSUM_sanitized_OBJECTS})
target_link_libraries(heapsum_sanitized_binary PRIVATE heapsum_tool)
target_link_options(heapsum_sanitized_binary PRIVATE ${HEAPSUM_sanitized_LINK})
set_target_properties(heapsum_sanitized_binary PROPERTIES
  OUTPUT_NAME heapsum RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/sanitized)
