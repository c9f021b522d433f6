# Sets HEAPSUM_WITHOUT_RPATH to the link options of the files that are installed.
#
# The specs of conda-forge's GCC add its own folder of libraries as an RPATH to all that it links, and CMake removes only the
# RPATH that it has added itself. The binaries need nothing from that folder, unless Z3 and the other libraries are there too.
block(PROPAGATE HEAPSUM_WITHOUT_RPATH)
  set(HEAPSUM_WITHOUT_RPATH "")
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=specs OUTPUT_VARIABLE file OUTPUT_STRIP_TRAILING_WHITESPACE)
  set(specs "")
  if(IS_ABSOLUTE "${file}")
    file(READ "${file}" specs)
  endif()
  string(REGEX MATCH "\\*link_command:\n([^\n]+\n)+" command "${specs}")
  if(command MATCHES "%{!static:-rpath ([^}]*)}")
    set(folder "${CMAKE_MATCH_1}")
    string(REPLACE "${CMAKE_MATCH_0}" "" command "${command}")
    cmake_path(IS_PREFIX folder "${Z3}" NORMALIZE has_libraries)
    if(NOT has_libraries)
      file(WRITE ${CMAKE_BINARY_DIR}/without_rpath.specs "${command}\n")
      set(HEAPSUM_WITHOUT_RPATH -specs=${CMAKE_BINARY_DIR}/without_rpath.specs)
    endif()
  endif()
endblock()
