// SPDX-License-Identifier: Apache-2.0
// The grammar of editors/vscode, run by the tokenizer of VS Code. ./dev editors installs that and runs this file.
const assert = require("node:assert/strict");
const fs = require("node:fs");
const path = require("node:path");
const test = require("node:test");
const oniguruma = require("vscode-oniguruma");
const textmate = require("vscode-textmate");

const root = path.join(__dirname, "../..");
/** @type {(...parts: string[]) => string} */
const read = (...parts) => fs.readFileSync(path.join(root, ...parts), "utf8");
const {languages: [language], grammars: [entry]} = JSON.parse(read("editors/vscode/package.json")).contributes;
const configuration = JSON.parse(read("editors/vscode", language.configuration));
const reference = read("docs/reference/javalite.md");

const loaded = new textmate.Registry({
  onigLib: oniguruma.loadWASM(fs.readFileSync(require.resolve("vscode-oniguruma/release/onig.wasm")).buffer).then(() => oniguruma),
  loadGrammar: async () => textmate.parseRawGrammar(read("editors/vscode", entry.path), entry.path),
}).loadGrammar(entry.scopeName);

/**
 * Returns the innermost scope of each character, without the suffix of the language.
 * @param {string} text
 * @returns {Promise<string[]>}
 */
async function scopesOf(text) {
  const grammar = await loaded;
  const scopes = [];
  let state = textmate.INITIAL;
  for (const line of text.split("\n")) {
    const {tokens, ruleStack} = grammar.tokenizeLine(line, state);
    for (let column = 0; column <= line.length; column++) {
      const token = tokens.find(one => column < one.endIndex) || tokens.at(-1);
      scopes.push(token.scopes.at(-1).replace(/\.javalite$/, ""));
    }
    state = ruleStack;
  }
  assert.equal(state.depth, 1, `a comment or string is still open at the end of ${text}`);
  return scopes;
}

/**
 * Checks that the text between « and » has a scope that begins with `wanted`.
 * @param {string} wanted
 * @param {string[]} samples
 * @returns {Promise<void>}
 */
async function expectScope(wanted, ...samples) {
  for (const sample of samples) {
    const scopes = (await scopesOf(sample.replace(/[«»]/g, ""))).slice(sample.indexOf("«"), sample.indexOf("»") - 1);
    assert.ok(scopes.length > 0 && scopes.every(scope => scope.startsWith(wanted)), `${sample} is ${[...new Set(scopes)]}`);
  }
}

/**
 * @param {string} folder
 * @returns {string[]}
 */
function programsIn(folder) {
  return fs.readdirSync(path.join(root, folder), {withFileTypes: true}).flatMap(item => {
    const name = path.join(folder, item.name);
    return item.isDirectory() ? programsIn(name) : language.extensions.includes(path.extname(name)) ? [name] : [];
  });
}

// The manual judges the grammar, which is generated from the parser.
const reserved = [...reference.match(/The reserved words are [^.]+\./)[0].matchAll(/`([^`]+)`/g)].flatMap(m => m[1].split(/\s+/));
const KEYWORD = /^(keyword|storage|constant\.language|variable\.language)/;

test("each word of the examples and of the reference has one scope, which fits its kind", async () => {
  const examples = programsIn("examples").map(name => [name, read(name)]);
  const blocks = [...reference.matchAll(/```javalite\n(.*?)```/gs)].map(block => ["the reference", block[1]]);
  assert.ok(examples.length > 20 && blocks.length > 10);
  for (const [name, text] of [...examples, ...blocks]) {
    const scopes = await scopesOf(text);
    let previous = "";
    for (const {0: word, index} of text.matchAll(/;.*|#\|[^]*?\|#|"(?:\\.|[^"\\])*"|[()[\]]|[^\s()[\];"]+/g)) {
      const wanted = /^(;|#\|)/.test(word) ? /^comment/
        : word.startsWith("\"") ? /^string/
        : /^[()[\]]$/.test(word) ? /^source$/
        : /^-?\d/.test(word) ? /^constant\.numeric/
        : previous === "$" && word !== "*" ? /^variable\.other\.property/
        : previous === "@" ? /^entity\.name\.function/
        : reserved.includes(word) ? KEYWORD
        : /^(variable\.other|entity|storage\.type|keyword\.(other|operator))/;
      const where = `${name}: '${word}' at offset ${index}`;
      assert.match(scopes[index], wanted, where);
      assert.equal(scopes[index + word.length - 1], scopes[index], where);
      previous = word;
    }
  }
});

test("each reserved word of the manual is a keyword, but not as a part of a name", async () => {
  assert.ok(reserved.length > 30);
  for (const word of reserved) {
    assert.match((await scopesOf(word))[0], KEYWORD, word);
    await expectScope("variable.other", `«${word}-x»`, `«x-${word}»`, `«${word}?»`);
  }
});

test("each attribute of the manual is one", async () => {
  const attributes = [...reference.matchAll(/^\| [a-z ]+ \| `(:[a-z-]+)/gm)];
  assert.ok(attributes.length > 10);
  await expectScope("entity.other.attribute-name", ...attributes.map(row => `[int f «${row[1]}»]`));
});

test("a word that is not reserved is a keyword only where the parser takes it as one", async () => {
  await expectScope("keyword.other", "(«requires» ok)", "( «old» x)", "(«abs» -1)", "(«from-bits» n)", "(static «pure» int f 1)");
  await expectScope("keyword.operator", "(a «at» i)", "(a «at» *)", "(a «>>>» 1)", "(a «!=» b)", "(a «-» 1)", "(x «:=» 1)");
  await expectScope("variable.other", "(«old» $ next)", "(«old» at 0)", "[Node «old»]", "(«at» = null)", "(var Node «at» := n in n)");
  await expectScope("variable.other.property", "(this $ «not»)");
  await expectScope("entity.name.function", "(this @ «assert» x)");
});

test("numbers, strings and names have the forms of the manual", async () => {
  await expectScope("constant.numeric", "«-7»", "«7L»", "«1.5»", "«1e10»", "«2d»", "«1.5f»", "«5e-324»");
  await expectScope("string", "«\"a ; (b\"»", "«\"never closed»\nx");
  await expectScope("constant.character.escape", "\"«\\\"»\"", "\"«\\u00e9»\"", "\"«\\377»\"");
  await expectScope("variable.other", "«größe»", "«_x1»", "\"never closed\n«x»");
  await expectScope("entity.name.type", "[«Node» next]", "(class «node» () ())");
});

test("a word that the parser rejects is invalid", async () => {
  await expectScope("invalid", "(«x$f»)", "[int «a,» int b]", "(a «&&» b)", "«1.»", "«1.5L»", "[int f «:unknown»]", "\"«\\q»\"");
});

test("a block comment nests, and #; takes exactly the next item", async () => {
  await expectScope("comment", "«#| a #| b |#\n c |#» x", "«#;word» x", "«#; \"a b\"» x", "«#;\n(a [b \")\"] ; )\n c)» x");
  await expectScope("variable.other", "#| a #| b |# |#«x»", "#;a «x»", "#;(a (b))(«x»)", "#; ; why\n a «x»", "#; #; a b «x»");
});

test("the editor's comments and words are those of the grammar", async () => {
  const {lineComment, blockComment: [open, close]} = configuration.comments;
  await expectScope("comment", `«${lineComment} (if»`, `«${open} (if ${close}»`);
  assert.deepEqual("(this @ is-empty? [x])".match(new RegExp(configuration.wordPattern, "g")), ["this", "@", "is-empty?", "x"]);
});
