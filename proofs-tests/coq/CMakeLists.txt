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

# The program of `./dev tie FILE` links the release build of the engine. The target coq_model puts it beside the model.
if(HEAPSUM_FULL)
  add_executable(coq_tie EXCLUDE_FROM_ALL tie.cpp $<TARGET_OBJECTS:test_support>)
  set_target_properties(coq_tie PROPERTIES OUTPUT_NAME tie RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/coq)
  target_compile_options(coq_tie PRIVATE -O0)
  target_link_libraries(coq_tie PRIVATE heapsum_tool heapsum_api heapsum_counting test_headers CLI11::CLI11)
  add_dependencies(coq_model coq_tie)
endif()
