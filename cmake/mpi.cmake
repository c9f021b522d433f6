# heapsum-mpi is a program and a package of its own, so that heapsum needs no MPI.
set(MPI_CXX_SKIP_MPICXX ON CACHE BOOL "The C interface is enough")
find_package(MPI REQUIRED COMPONENTS CXX)
add_executable(heapsum-mpi src/commands/main.cpp src/commands/mpi/start.cpp)
target_link_libraries(heapsum-mpi PRIVATE heapsum_tool heapsum_runtime MPI::MPI_CXX)
target_link_options(heapsum-mpi PRIVATE ${HEAPSUM_WITHOUT_RPATH})
set_target_properties(heapsum-mpi PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
install(TARGETS heapsum-mpi RUNTIME COMPONENT mpi)
