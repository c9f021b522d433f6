// What is in the page: parts of JSON, some of them packed. Rows of all paths are unpacked at the start, what is behind
// a row when somebody looks at it.

function partsOf(name) {
  return [...document.querySelectorAll(`script[data-part="${name}"]`)];
}

function onlyPart(name) {
  const [part] = partsOf(name);
  return part ? JSON.parse(part.textContent) : null;
}

async function unpacked(part) {
  const letters = atob(part.textContent);
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < letters.length; ++i) bytes[i] = letters.charCodeAt(i);
  const stream = new DecompressionStream("deflate");
  const writer = stream.writable.getWriter();
  writer.write(bytes);
  writer.close();
  return new Response(stream.readable).json();
}

/** Packed parts, each with the range of its paths. */
function packsOf(parts) {
  let first = 0;
  return parts.map((part) => {
    const pack = { part, first, count: Number(part.dataset.count), paths: null };
    first += pack.count;
    return pack;
  });
}

/** A list of whole numbers that grows by texts: each letter has 256 more than its number; halves of letters are left out. */
class Numbers {
  constructor() { this.all = new Int32Array(1024); this.size = 0; }
  add(text) {
    if (this.size + text.length > this.all.length) {
      const more = new Int32Array(2 * (this.size + text.length));
      more.set(this.all);
      this.all = more;
    }
    for (let at = 0; at < text.length; ++at) {
      let letter = text.charCodeAt(at);
      if (letter >= 0xd800) {
        letter = text.codePointAt(at) - 0x800;
        if (letter > 0xf7ff) ++at;
      }
      this.all[this.size++] = letter - 0x100;
    }
  }
}

/** A condition without its negations and outer brackets. A shortened one loses its last word, which may be half an operator. */
const positiveForm = (text) => text.replace(/\S*\.\.\.$/, "").replace(/^(\(not |[!(])+|\)+$/g, "").replace(/ [!=]= /g, " = ");

/** The machine decides a comparison, and then the branch on it or on its negation. The page shows only the branch. */
function isRepeatedBy(test, next) {
  if (next?.kind !== "branch" || (test.kind !== "equality" && test.kind !== "class test")) return false;
  const [own, branch] = [test, next].map((step) => step.subject ?? step.where.text);
  return branch.endsWith("...") ? positiveForm(own).startsWith(positiveForm(branch)) : positiveForm(own) === positiveForm(branch);
}

/** One exploration: its paths by their place in the list, from 0. */
class Run {
  constructor(at, part) {
    this.at = at;
    this.document = JSON.parse(part.textContent);
    const ofRun = (name) => partsOf(name).filter((one) => one.dataset.run === String(at));
    this.places = JSON.parse(ofRun("places")[0].textContent);
    this.leftOut = JSON.parse(ofRun("left-out")[0].textContent);
    [this.totals, this.answer, this.replay] = ["totals", "answer", "replay"].map((name) => JSON.parse(ofRun(name)[0].textContent));
    this.total = Number(part.dataset.count) - this.leftOut.rows;
    this.rowParts = ofRun("rows");
    this.textPacks = packsOf(ofRun("texts"));
    this.packs = packsOf(ofRun("behind"));
    this.inPacks = this.packs.reduce((sum, pack) => sum + pack.count, 0);
    this.number = []; this.outcome = []; this.place = []; this.label = []; this.condition = []; this.cases = []; this.certain = []; this.may = [];
    this.steps = new Numbers(); this.stepsEnd = [];
    this.lines = new Numbers(); this.linesEnd = [];
    this.recent = []; this.whole = false; this.repeated = [];
  }

  get size() { return this.number.length; }
  get entry() { return this.document.subject.entry; }

  /** `onMore` is called as rows come in, each time that they have doubled. Some packs are unpacked ahead. */
  async readRows(onMore) {
    const ahead = 3, waiting = this.rowParts.slice(0, ahead).map(unpacked);
    let due = 1;
    for (let at = 0; at < this.rowParts.length; ++at) {
      const rows = await waiting.shift();
      if (at + ahead < this.rowParts.length) waiting.push(unpacked(this.rowParts[at + ahead]));
      for (const row of rows) this.addRow(row);
      this.rowParts[at].remove();
      if (this.size < due) continue;
      due = 2 * this.size;
      onMore();
    }
  }

  addRow([number, outcome, place, label, condition, cases, certain, steps, lines, may]) {
    this.number.push(number); this.outcome.push(outcome); this.place.push(place); this.label.push(label);
    this.condition.push(condition); this.cases.push(cases); this.certain.push(certain); this.may.push(may);
    this.addSteps(steps);
    this.stepsEnd.push(this.steps.size);
    this.lines.add(lines);
    this.linesEnd.push(this.lines.size);
  }

  addSteps(text) {
    let kept = this.steps.size;
    this.steps.add(text);
    const { all, size } = this.steps;
    for (let at = kept; at < size; ++at)
      if (at + 1 === size || !this.isRepeated(all[at] >> 1, all[at + 1] >> 1)) all[kept++] = all[at];
    this.steps.size = kept;
  }

  isRepeated(place, next) {
    return (this.repeated[place] ??= [])[next] ??= isRepeatedBy(this.places[place], this.places[next]);
  }

  /** The whole condition. If that is still packed, returns its beginning, and calls `onRead` when it is there. */
  conditionOf(path, onRead) {
    const pack = this.condition[path].endsWith("…") && this.textPacks.find((one) => path < one.first + one.count);
    if (!pack) return this.condition[path];
    pack.reading ??= unpacked(pack.part).then((all) => { pack.paths = all; onRead(); });
    return pack.paths?.[path - pack.first][1] ?? this.condition[path];
  }

  stepsOf(path) { return this.steps.all.subarray(path ? this.stepsEnd[path - 1] : 0, this.stepsEnd[path]); }
  linesOf(path) { return this.lines.all.subarray(path ? this.linesEnd[path - 1] : 0, this.linesEnd[path]); }
  length(path) { return this.stepsEnd[path] - (path ? this.stepsEnd[path - 1] : 0); }

  /** Findings and the heap at the start; null where the page has no room for them. */
  async behind(path) {
    if (path >= this.inPacks) return null;
    const pack = this.packs.find((one) => path < one.first + one.count);
    if (!pack.paths) {
      pack.paths = await unpacked(pack.part);
      this.recent.push(pack);
      if (this.recent.length > 6) this.recent.shift().paths = null;
    }
    return pack.paths[path - pack.first];
  }

  /** Rows have the beginnings of long texts. `hasWhole`: all of them are there. */
  get hasWhole() { return this.whole || !(this.condition.some((text) => text.endsWith("…")) || this.label.some((text) => text.endsWith("…"))); }

  async readWhole() {
    for (const { part, first, paths } of this.textPacks) {
      (paths ?? await unpacked(part)).forEach((texts, at) => {
        if (texts) [this.label[first + at], this.condition[first + at]] = texts;
      });
      part.remove();
    }
    this.textPacks = [];
    this.whole = true;
  }

  /** The document that --format json writes. */
  async saved() {
    const parts = [];
    const { paths, answers, complete, reasons, stats, ...head } = this.document;
    parts.push(JSON.stringify(head).slice(0, -1), ',"paths":[\n');
    for (const pack of this.packs) {
      const all = pack.paths ?? await unpacked(pack.part);
      parts.push(pack.first ? ",\n" : "", all.map((one) => JSON.stringify(one.path)).join(",\n"));
    }
    parts.push("\n],", JSON.stringify({ answers, complete, reasons, stats }).slice(1));
    return parts;
  }
}

const found = {
  sources: onlyPart("sources"),
  runs: partsOf("run").map((part, at) => new Run(at, part)),
  check: onlyPart("check"), tests: onlyPart("tests") ?? [], folds: onlyPart("folds") ?? [],
  comparison: onlyPart("comparison"), probability: onlyPart("probability"),
  statements: onlyPart("statements") ?? [], processorSeconds: onlyPart("processor-seconds"),
};
/** What is looked at. Lists of functions are called when it changes. */
const view = { run: found.runs[0] ?? null, path: null, step: null, line: null, tab: null };
