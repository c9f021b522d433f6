# The target coq_model extracts the Coq definitions to OCaml and builds the program that coq_tie_test.cpp runs.
# Configuring does not need Coq; building this target does.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
file(GLOB coq_model_sources CONFIGURE_DEPENDS model/*.v extraction/*)
set(coq_tools ${PROJECT_SOURCE_DIR}/tools/proofs)
add_custom_command(OUTPUT ${PROJECT_BINARY_DIR}/coq/model
  COMMAND Python3::Interpreter ${coq_tools}/prove.py --model ${PROJECT_BINARY_DIR}/coq/model
  DEPENDS ${coq_model_sources} ${coq_tools}/prove.py
  COMMENT "Extracting the Coq rules")
add_custom_target(coq_model DEPENDS ${PROJECT_BINARY_DIR}/coq/model)
