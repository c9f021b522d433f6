# A program that uses heapsum as a library. heapsum is installed: cmake -DCMAKE_PREFIX_PATH=PREFIX finds it elsewhere.
cmake_minimum_required(VERSION 4.4)
project(null-finder LANGUAGES CXX)
find_package(heapsum REQUIRED)
add_executable(null-finder null_finder.cpp)
target_link_libraries(null-finder PRIVATE heapsum::heapsum)
