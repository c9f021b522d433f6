# Compiles the Java models below ROOT with JAVAC, and writes OUT, a C++ file with their class files and the Javalite models.
set(folder ${ROOT}/src/java/models)
get_filename_component(classes ${OUT}.classes ABSOLUTE)
file(GLOB_RECURSE sources ${folder}/required/*.java ${folder}/faster/*.java)
file(REMOVE_RECURSE ${classes})
# The classes have no line numbers, which a report would take for lines of the library's source.
execute_process(COMMAND ${JAVAC} -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -source 17 -target 17 -encoding UTF-8
                        -g:source,vars -proc:none -Xlint:-options -d ${classes}
                        --patch-module java.base=${folder}/required:${folder}/faster ${sources}
                COMMAND_ERROR_IS_FATAL ANY)

function(string_literal path result)
  file(READ ${path} digits HEX)
  string(REGEX REPLACE "(..)" "\\\\x\\1" escapes "${digits}")
  set(${result} "\"${escapes}\"sv" PARENT_SCOPE)
endfunction()

file(GLOB_RECURSE class_files RELATIVE ${classes} ${classes}/*.class)
foreach(class_file IN LISTS class_files)
  string(REGEX REPLACE "\\.class$" "" name ${class_file})
  string(REGEX REPLACE "\\$.*" "" outermost ${name})
  set(is_required false)
  if(EXISTS ${folder}/required/${outermost}.java)
    set(is_required true)
  endif()
  string_literal(${classes}/${class_file} bytes)
  string(APPEND java "{\"${name}\", ${is_required}, ${bytes}},\n")
endforeach()

# The abstract models are ordinary classes, which get the JDK's names when they are loaded.
# They need the interfaces of Java 17: since Java 21, a class that is both a List and a Deque must declare reversed().
file(GLOB_RECURSE sources ${folder}/abstract/*.java)
file(REMOVE_RECURSE ${classes}.abstract)
execute_process(COMMAND ${JAVAC} -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC --release 17 -encoding UTF-8
                        -g:source,vars -proc:none -d ${classes}.abstract ${sources}
                COMMAND_ERROR_IS_FATAL ANY)
file(GLOB_RECURSE class_files RELATIVE ${classes}.abstract ${classes}.abstract/*.class)
foreach(class_file IN LISTS class_files)
  string(REGEX REPLACE "\\.class$" "" name ${class_file})
  string_literal(${classes}.abstract/${class_file} bytes)
  string(APPEND abstract "{\"${name}\", false, ${bytes}},\n")
endforeach()

# A generated test nests the source of a lawful class, from its Javadoc on.
file(GLOB sources ${folder}/elements/heapsum/*.java)
execute_process(COMMAND ${JAVAC} -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC --release 17 -encoding UTF-8
                        -g:source,vars -proc:none -d ${classes}.elements ${sources}
                COMMAND_ERROR_IS_FATAL ANY)
foreach(path IN LISTS sources)
  get_filename_component(name ${path} NAME_WE)
  string_literal(${classes}.elements/heapsum/${name}.class bytes)
  file(READ ${path} text)
  string(FIND "${text}" "/**" start)
  string(SUBSTRING "${text}" ${start} -1 text)
  string(APPEND lawful "extern const LawfulClass k${name}{\"heapsum/${name}\", ${bytes}, R\"java(${text})java\"sv};\n")
endforeach()

file(GLOB texts ${ROOT}/src/java/lower/models/texts/*.txt)
foreach(path IN LISTS texts)
  file(READ ${path} text)
  string(APPEND javalite "R\"heapsum_models(${text})heapsum_models\"sv,\n")
endforeach()

file(WRITE ${OUT} "#include \"embedded.hpp\"
#include <heapsum/models/elements.hpp>
namespace heapsum::models {
using namespace std::string_view_literals;
constexpr EmbeddedClass kClasses[] = {\n${java}};
constexpr EmbeddedClass kAbstract[] = {\n${abstract}};
constexpr std::string_view kTexts[] = {\n${javalite}};
${lawful}std::span<const EmbeddedClass> embedded_classes() { return kClasses; }
std::span<const EmbeddedClass> abstract_classes() { return kAbstract; }
std::span<const std::string_view> javalite_files() { return kTexts; }
}
")
