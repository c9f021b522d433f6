// SPDX-License-Identifier: Apache-2.0
#include "loop_frame.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "translate/location.hpp"

namespace heapsum::jml {

namespace {

/// Keywords before a parenthesis, and methods of the JDK that assign nothing that a frame could name.
constexpr auto kWithoutEffect = std::to_array<std::string_view>(
    {"if", "for", "while", "switch", "catch", "return", "assert", "length", "size", "isEmpty",
     "charAt", "abs", "min", "max", "print", "println"});

/// "a[*].f" for "this.a[i + 1].f".
std::string with_any_index(const Tokens& all, Stretch in) {
  std::string text;
  for (std::size_t i = in.begin; i < in.end; ++i) {
    text += all[i].is("[") ? "[*]" : all[i].text;
    if (all[i].is("[")) i = closing(all, i, in.end);
  }
  return text.starts_with("this.") ? text.substr(5) : text;
}

bool is_pure_call(std::string_view name, const Types& types) {
  bool is_declared = false;
  for (const Outline& file : types.files())
    for (const TypeOutline& type : file.types) {
      if (std::ranges::any_of(type.model_methods,
                              [&](const ModelMethod& m) { return m.head.name == name; }))
        is_declared = true;
      for (const MethodOutline& m : type.methods) {
        if (m.name == name && !m.is_pure) return false;
        is_declared = is_declared || m.name == name;
      }
    }
  return is_declared || is_one_of(name, kWithoutEffect) || keyword_of(name) != nullptr ||
         name.ends_with("Exception");
}

/// The name of the last method that `code` calls and that may assign, or an empty text.
std::string last_impure_call(const Tokens& code, const Types& types) {
  std::string name;
  for (std::size_t i = 0; i + 1 < code.size(); ++i)
    if (code[i].is_word() && code[i + 1].is("(") && !is_pure_call(code[i].text, types))
      name = code[i].text;
  return name;
}

bool has_value(const std::string& name, const Context& context) {
  // The text of the loop does not tell a ghost variable from Java's of the same name.
  if (context.types.is_renamed(name) ||
      (context.ghosts.contains(name) && !context.types.ghost_suffix(name).empty()))
    return false;
  if (const auto local = context.locals.find(name); local != context.locals.end())
    return local->second.is_initialised;
  return std::ranges::count(context.method->parameters, name, &Variable::name) > 0 ||
         context.types.visible_field(context.type, name).field != nullptr;
}

bool is_local(const std::string& name, const Context& context) {
  return context.locals.contains(name) ||
         std::ranges::count(context.method->parameters, name, &Variable::name) > 0;
}

std::string unchecked_write(const std::string& target) {
  return fmt::format("that the loop's write to {} is within loop_writes", target);
}

}  // namespace

LoopFrame loop_frame(const Tokens& code, const Tokens& listed, Locals locals,
                     const Context& context) {
  std::set<std::string> allowed, assigned;
  for (const Tokens& one : locations_in(listed, context.types, context.type, *context.method)) {
    const std::string text = written(one, 0, one.size());
    allowed.insert(text.starts_with("this.") ? text.substr(5) : text);
  }
  LoopFrame frame;
  if (allowed.contains("\\everything")) return frame;
  std::set<std::string> fields;  // `this.x` is not a local variable x
  for (const Stretch left : assigned_in(code, {0, code.size()})) {
    assigned.insert(with_any_index(code, left));
    if (code[left.begin].is("this")) fields.insert(with_any_index(code, left));
  }
  const auto own = locals_in(code, {0, code.size()});
  for (const std::string& target : assigned) {
    const std::size_t step = target.find_first_of(".[");
    const std::string root = target.substr(0, step);
    if (step == std::string::npos) {
      if (own.contains(target) || allowed.contains(target)) continue;
      if (locals == Locals::free && is_local(target, context)) {
        if (fields.contains(target)) frame.why_not = unchecked_write(target);
        continue;
      }
      if (has_value(target, context)) {
        frame.kept.insert(target);
        continue;
      }
    } else if (!assigned.contains(root) && !own.contains(root) &&
               (allowed.contains(target) ||
                allowed.contains(target.substr(0, target.rfind('.')) + ".*"))) {
      continue;
    }
    frame.why_not = unchecked_write(target);
  }
  if (const std::string call = last_impure_call(code, context.types); !call.empty())
    frame.why_not = fmt::format("that the loop's call of {} writes within loop_writes", call);
  return frame;
}

}  // namespace heapsum::jml
