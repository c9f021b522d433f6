cmake_minimum_required(VERSION 3.22)
project(heapsum VERSION 0.4.0 LANGUAGES CXX)
set(HEAPSUM_DATE 2026-12-29)  # of this version

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
option(BUILD_SHARED_LIBS "Install the library as a shared one" OFF)
if(BUILD_SHARED_LIBS)
  set(CMAKE_POSITION_INDEPENDENT_CODE ON)
endif()
option(HEAPSUM_WERROR "Treat warnings as errors" OFF)
option(HEAPSUM_TESTS "Build the tests" ON)
option(HEAPSUM_MPI "Build heapsum-mpi" OFF)
option(HEAPSUM_BENCH "Build the microbenchmarks" OFF)

find_program(HEAPSUM_CCACHE ccache)
if(HEAPSUM_CCACHE)
  set(CMAKE_CXX_COMPILER_LAUNCHER sh ${PROJECT_SOURCE_DIR}/cmake/cached.sh ${PROJECT_SOURCE_DIR} ${HEAPSUM_CCACHE})
endif()

# Unity files include their sources by absolute path. Without this, __FILE__ would tie each object to its checkout.
add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)
add_compile_options(-Wall -Wextra -Wpedantic -Wconversion -Wshadow)
if(HEAPSUM_WERROR)
  add_compile_options(-Werror)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # g++ 12 at -O3 sees both where they are not: in moves of std::variant, in sums of strings.
  add_compile_options(-Wno-maybe-uninitialized -Wno-restrict)
  if(CMAKE_UNITY_BUILD)
    # It takes a class that two files could not share for one that they do.
    add_compile_options(-Wno-subobject-linkage)
  endif()
  if(CMAKE_UNITY_BUILD AND CMAKE_BUILD_TYPE STREQUAL "Release")
    # Of a standard library that is precompiled it sees impossible sizes in sums of strings. The preset "apart" asks for all three.
    add_compile_options(-Wno-array-bounds -Wno-stringop-overflow -Wno-stringop-overread)
    add_compile_options(-fpch-preprocess)  # ccache needs it for precompiled headers
    # The compiler's garbage collection takes a tenth of its time and finds little. Begun at 1 GB, the largest file takes 1.6.
    add_compile_options(--param=ggc-min-heapsize=1000000)
  endif()
else()
  add_compile_options(-Wno-sign-conversion)  # clang's -Wconversion includes it, and that of g++ does not
endif()

find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(CLI11 REQUIRED)
find_library(Z3 z3 REQUIRED)
find_library(ZIP zip REQUIRED)
find_package(ZLIB REQUIRED)
find_library(SECCOMP seccomp REQUIRED)
find_library(CRYPTO crypto REQUIRED)
find_path(BOOST_HEADERS boost/multiprecision/cpp_int.hpp REQUIRED)
find_path(RANGE_V3_HEADERS range/v3/view/filter.hpp REQUIRED)
find_path(CEREAL_HEADERS cereal/cereal.hpp REQUIRED)
find_path(Z3_HEADERS z3_version.h REQUIRED)
include_directories(SYSTEM ${Z3_HEADERS} ${BOOST_HEADERS} ${RANGE_V3_HEADERS} ${CEREAL_HEADERS})
file(STRINGS ${Z3_HEADERS}/z3_version.h HEAPSUM_Z3_VERSION REGEX "Z3_FULL_VERSION")
string(REGEX REPLACE ".*\"(.*)\".*" "\\1" HEAPSUM_Z3_VERSION "${HEAPSUM_Z3_VERSION}")

file(STRINGS cmake/together.txt HEAPSUM_TOGETHER REGEX "^[a-z]")

# One library a room. Its sources are the files of its folder; its link line is its row in docs/rooms.txt.
file(STRINGS docs/rooms.txt HEAPSUM_ROOM_ROWS REGEX "^[a-z/]+:")
foreach(row IN LISTS HEAPSUM_ROOM_ROWS)
  string(REGEX REPLACE ":.*" "" room "${row}")
  string(REGEX REPLACE "^[a-z/]+: *" "" seen "${row}")
  string(REPLACE "/" "_" seen "${seen}")
  string(REPLACE " " ";" seen "${seen}")
  set(folder src/${room})
  if(room STREQUAL "semantics")
    set(folder semantics)
  endif()
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  list(FILTER sources EXCLUDE REGEX "src/cli/main.cpp$")
  # Where unity builds are on, the files of a folder are compiled as one.
  foreach(source IN LISTS sources)
    get_filename_component(unit ${source} DIRECTORY)
    file(RELATIVE_PATH unit ${PROJECT_SOURCE_DIR} ${unit})
    foreach(whole IN LISTS HEAPSUM_TOGETHER)
      string(REGEX REPLACE "^${whole}/.*" "${whole}" unit "${unit}")
    endforeach()
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${unit})
  endforeach()
  list(TRANSFORM seen PREPEND heapsum_)
  string(REPLACE "/" "_" room ${room})
  list(APPEND HEAPSUM_ROOMS ${room})
  if(sources)
    add_library(heapsum_${room} STATIC ${sources})
    set_target_properties(heapsum_${room} PROPERTIES UNITY_BUILD_MODE GROUP)
    target_include_directories(heapsum_${room} PUBLIC include PRIVATE ${folder})
    target_link_libraries(heapsum_${room} PUBLIC fmt::fmt ${seen})
  else()
    add_library(heapsum_${room} INTERFACE)
    target_include_directories(heapsum_${room} INTERFACE include)
    target_link_libraries(heapsum_${room} INTERFACE fmt::fmt ${seen})
  endif()
endforeach()
find_package(Threads REQUIRED)
# It is part of glibc, but conda-forge has a library and a header of its own.
find_library(ICONV iconv)
if(ICONV)
  target_link_libraries(heapsum_base PRIVATE ${ICONV})
endif()
target_link_libraries(heapsum_cluster PRIVATE ${CRYPTO} ZLIB::ZLIB Threads::Threads)
target_link_libraries(heapsum_explore PRIVATE Threads::Threads)
target_link_libraries(heapsum_task PRIVATE Threads::Threads)
target_link_libraries(heapsum_apps_compare PRIVATE nlohmann_json::nlohmann_json)
target_link_libraries(heapsum_solver PRIVATE ${Z3})
target_link_libraries(heapsum_cage PRIVATE ${SECCOMP})
target_link_libraries(heapsum_classfile PRIVATE ${ZIP})
target_link_libraries(heapsum_jvm PRIVATE ${CRYPTO} ${ZIP} Threads::Threads)
include(cmake/embed_java.cmake)
target_link_libraries(heapsum_report PRIVATE nlohmann_json::nlohmann_json ZLIB::ZLIB)
# The page that the html format fills in is part of the program.
set(page ${PROJECT_SOURCE_DIR}/src/report/html/page)
file(GLOB page_files CONFIGURE_DEPENDS ${page}/body.html ${page}/styles/*.css ${page}/scripts/*.js)
add_custom_command(OUTPUT page_assets.cpp
  COMMAND ${CMAKE_COMMAND} -DOUT=page_assets.cpp -DFOLDER=${page} -P ${PROJECT_SOURCE_DIR}/tools/embed.cmake
  DEPENDS ${page_files} tools/embed.cmake)
target_sources(heapsum_report PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/page_assets.cpp)
target_link_libraries(heapsum_options PRIVATE CLI11::CLI11)
target_compile_definitions(heapsum_task PRIVATE HEAPSUM_VERSION="${PROJECT_VERSION}"
                                                HEAPSUM_Z3_VERSION="${HEAPSUM_Z3_VERSION}")
target_compile_definitions(heapsum_options PRIVATE
  HEAPSUM_DATE="${HEAPSUM_DATE}" HEAPSUM_FMT_VERSION="${fmt_VERSION}" HEAPSUM_CLI11_VERSION="${CLI11_VERSION}"
  HEAPSUM_JSON_VERSION="${nlohmann_json_VERSION}" HEAPSUM_COMPILER="${CMAKE_CXX_COMPILER_ID}"
  HEAPSUM_COMPILER_VERSION="${CMAKE_CXX_COMPILER_VERSION}" HEAPSUM_BUILD_TYPE="${CMAKE_BUILD_TYPE}")

file(GLOB_RECURSE all_sources CONFIGURE_DEPENDS src/* semantics/* include/*)
add_custom_command(OUTPUT source_digest.cpp
  COMMAND ${CMAKE_COMMAND} -DOUT=source_digest.cpp -DROOT=${PROJECT_SOURCE_DIR} -P ${PROJECT_SOURCE_DIR}/cmake/source_digest.cmake
  DEPENDS ${all_sources} cmake/source_digest.cmake)
target_sources(heapsum_cli PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/source_digest.cpp)
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/source_digest.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)

# Git appends to the log of HEAD at each commit and checkout.
execute_process(COMMAND git -C ${PROJECT_SOURCE_DIR} rev-parse --absolute-git-dir
                OUTPUT_VARIABLE git_folder OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(git_folder)
  file(GLOB git_head CONFIGURE_DEPENDS ${git_folder}/HEAD ${git_folder}/logs/HEAD)
endif()
file(GLOB build_files CONFIGURE_DEPENDS CMakeLists.txt cmake/*)
add_custom_command(OUTPUT commit.cpp
  COMMAND ${CMAKE_COMMAND} -DOUT=commit.cpp -DROOT=${PROJECT_SOURCE_DIR} -P ${PROJECT_SOURCE_DIR}/cmake/commit.cmake
  DEPENDS ${all_sources} ${build_files} ${git_head})
target_sources(heapsum_options PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/commit.cpp)
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/commit.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)

add_executable(heapsum src/cli/main.cpp)
target_link_libraries(heapsum PRIVATE heapsum_cli)
set_target_properties(heapsum PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
include(cmake/precompiled.cmake)
include(cmake/install.cmake)
if(HEAPSUM_MPI)
  include(cmake/mpi.cmake)
endif()
include(cmake/package.cmake)

if(HEAPSUM_TESTS)
  include(cmake/variants.cmake)
  add_subdirectory(proofs-tests)
endif()
if(HEAPSUM_BENCH)
  add_subdirectory(proofs-tests/bench)
endif()
