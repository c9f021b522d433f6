# Writes OUT, a C++ file with the commit of the sources below ROOT. It is empty where ROOT is not a Git checkout.
# The file changes only with its content, so that nothing else is compiled or linked again.
set(commit "")
if(EXISTS ${ROOT}/.git)
  execute_process(COMMAND git -C ${ROOT} rev-parse --verify --short=8 HEAD
                  OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  execute_process(COMMAND git -C ${ROOT} --no-optional-locks status --porcelain -- src semantics include cmake CMakeLists.txt
                  OUTPUT_VARIABLE changes ERROR_QUIET)
  if(NOT commit STREQUAL "" AND NOT changes STREQUAL "")
    string(APPEND commit -dirty)
  endif()
endif()
file(CONFIGURE OUTPUT ${OUT} CONTENT
     "namespace heapsum::options {\nextern const char* const kCommit;\nconst char* const kCommit = \"${commit}\";\n}\n")
