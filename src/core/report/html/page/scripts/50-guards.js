// The parser of printed tests, guards and values, such as `a.f@2 = b and (c != null or not d)`.

/** The parts of a text between ` word ` outside of brackets and quotes. */
function splitAt(text, word) {
  const parts = [];
  let depth = 0, quoted = false, begin = 0;
  for (let i = 0; i < text.length; ++i) {
    const letter = text[i];
    if (quoted) { if (letter === "\\") ++i; else if (letter === '"') quoted = false; continue; }
    if (letter === '"') quoted = true;
    else if (letter === "(" || letter === "[") ++depth;
    else if (letter === ")" || letter === "]") --depth;
    else if (depth === 0 && text.startsWith(` ${word} `, i)) {
      parts.push(text.slice(begin, i));
      begin = i + word.length + 2;
      i = begin - 1;
    }
  }
  return [...parts, text.slice(begin)];
}

/** One bracket around it all is taken away. */
function bare(text) {
  if (!text.startsWith("(") || !text.endsWith(")")) return text;
  const inner = text.slice(1, -1);
  let depth = 0;
  for (const letter of inner) {
    if (letter === "(") ++depth;
    if (letter === ")" && --depth < 0) return text;
  }
  return depth === 0 ? inner : text;
}

/** `a.f`, `a.f{7}` or `a[i]` as {holder, name} or {holder, index}; anything else is the {name} of a root. */
function parsedPlace(text) {
  const [, holder, name, times = 1] = text.match(/^(.+)\.([^.\s()[\]{}"]+)(?:\{(\d+)\})?$/) ?? [];
  if (holder) return { holder: holder + `.${name}`.repeat(times - 1), name };
  for (let at = text.length - 1, depth = 0; at > 0 && text.endsWith("]"); --at) {
    if (text[at] === "]") ++depth;
    if (text[at] === "[" && --depth === 0) return { holder: text.slice(0, at), index: text.slice(at + 1, -1) };
  }
  return { name: text };
}

/** Each relation with its negation. One that begins another comes after it. */
const relations = [["is the fresh", "is not the fresh"], ["is a fresh", "is not a fresh"], ["instanceof", "not instanceof"],
  ["fits", "does not fit"], ["runs"], ["=", "!="], ["<", ">="], [">", "<="]];

function parsedRelation(text) {
  const fresh = text.match(/^(.*) is (not )?fresh$/);
  if (fresh) return fresh[2] ? ["not", `${fresh[1]} is fresh`] : ["is the fresh", fresh[1], fresh[1]];
  for (const [word, negation] of relations) {
    const negated = negation ? splitAt(text, negation) : [], sides = splitAt(text, word);
    if (negated.length === 2) return ["not", negated.join(` ${word} `)];
    if (sides.length === 2) return [word, ...sides];
  }
  const [, subject, article, wanted] = text.match(/^(.*) is (a|no) (.+)$/) ?? [];
  if (!subject || splitAt(text, "is").length !== 2) return null;
  return article === "a" ? ["is a", subject, wanted] : ["not", `${subject} is a ${wanted}`];
}

/** The outermost operator of a text, followed by its operands as texts. Operands that have operators are in brackets. */
function parsed(text) {
  if (bare(text) !== text) return parsed(bare(text));
  if (/^(true|false|null)$/.test(text)) return ["literal", JSON.parse(text)];
  if (/^-?\d+L?$/.test(text)) return ["integer", parseInt(text, 10)];
  if (text === "...") return ["shortened"];
  if (text.startsWith("if ")) {
    const [first, ...others] = splitAt(text.slice(3), "else"), parts = splitAt(first, "then");
    if (others.length && parts.length === 2) return ["if", ...parts, others.join(" else ")];
  }
  for (const word of ["or", "and"]) {
    const parts = splitAt(text, word);
    if (parts.length > 1) return [word, ...parts];
  }
  if (text.startsWith("not ")) return ["not", text.slice(4)];
  const relation = parsedRelation(text);
  if (relation) return relation;
  for (const word of ["+", "-", "*", "/", "%", "&", "|", "^", "<<", ">>", ">>>"]) {
    const parts = splitAt(text, word);
    if (parts.length === 2) return ["arithmetic", word, ...parts];
  }
  const [, place, after = 0] = text.match(/^(.*?)(?:@(\d+))?$/s);
  return ["read", place, Number(after)];
}
