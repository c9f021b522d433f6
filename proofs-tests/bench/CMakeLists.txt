# Microbenchmarks: what one operation costs. ./dev bench builds and runs them.
find_package(benchmark REQUIRED)
add_executable(micro_bench guard_bench.cpp machine_bench.cpp)
target_link_libraries(micro_bench PRIVATE heapsum_tool benchmark::benchmark_main)
add_executable(questions_bench questions_bench.cpp)
target_link_libraries(questions_bench PRIVATE heapsum_tool benchmark::benchmark_main)
