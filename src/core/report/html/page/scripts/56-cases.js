// The single heaps that a guarded heap stands for, in the order of their number of aliases. An alias is a reference of the
// input to an object that another one refers to. The search is backtracking with conflict-directed backjumping.

const mostHeaps = 48, workPerRound = 300000, mostWork = 6 * workPerRound;

/** The heap with the case `caseOf(field)` in each field, and the objects that are reached then. */
function heapOf(heap, caseOf) {
  const places = new Map(), objects = [];
  const single = (field) => {
    const { value, object } = caseOf(field);
    if (object !== undefined && !places.has(object)) places.set(object, objects.push({ ...heap.objects[object], exists: "true" }) - 1);
    return { ...field, cases: [{ guard: "true", value, object: places.get(object) }] };
  };
  const roots = heap.roots.map(single), statics = (heap.statics ?? []).map(single);
  for (const object of objects) object.fields = object.fields.map(single);
  return { roots, statics, objects };
}

/** What must hold for a field to have this case. */
const testsOf = (heap, one) => [heap.objects[one.object]?.exists ?? "true", one.guard];

class CaseSearch {
  found = new Map();
  unchecked = new Map();  // heaps that rest on a guess
  mostAliases = 0;

  constructor(path, start) {
    this.input = new Evaluation(path, start);
    this.start = start;
    this.end = path.heap;
    this.condition = path.condition;
    // Arithmetic on the numbers of the input can exclude an alias, but not demand one.
    this.mayDemandAliases = [...path.condition, ...this.input.definitions.values()].some((text) => /@|\bif | or /.test(text));
  }

  get isStopped() { return this.found.size >= mostHeaps || this.input.work > this.workLimit; }

  /** Each round allows one more alias. A round that takes too long is given up, so that a later one still finds a heap. */
  run() {
    const isShortened = (text) => text.includes("...");
    const goals = this.condition.filter((text) => !isShortened(text)).map((text) => ({ text }));
    let isWhole;
    do {
      this.workLimit = this.input.work + workPerRound;
      this.hasMoreAliases = false;
      this.search(goals, new Set(this.condition.some(isShortened) ? ["text"] : []));
      ++this.mostAliases;
      isWhole = !this.isStopped && !this.hasMoreAliases && !this.input.metShortened;
    } while (this.hasMoreAliases && this.found.size < mostHeaps && this.input.work < mostWork);
    const all = [...(this.found.size ? this.found : this.unchecked).values()].sort((a, b) => a.aliases - b.aliases);
    return { all, isWhole: isWhole && [...this.unchecked.keys()].every((key) => this.found.has(key)) };
  }

  /** The number of aliases so far, and the fields that take part in them. */
  aliases() {
    const first = new Map(), fields = new Set();
    let count = 0;
    for (const [field, { object }] of this.input.made) {
      if (object === undefined) continue;
      if (first.has(object)) { ++count; fields.add(field).add(first.get(object)); } else first.set(object, field);
    }
    return { count, fields };
  }

  /**
   * Finds the heaps that extend the choices made, and in which the `text` of each goal holds; its `cause` is the choice that
   * demands it. Returns the choices of which one must change for a further heap.
   */
  search(goals, guessed) {
    const { input } = this, aliases = this.aliases();
    input.work += input.made.size;
    if (aliases.count > this.mostAliases) { this.hasMoreAliases = true; return aliases.fields; }
    let at = 0;
    try {
      for (; at < goals.length; ++at) {
        input.begin();
        input.used.add(goals[at].cause);
        if (!input.holds(goals[at].text)) return input.used;
        if (input.guessed.size) guessed = new Set([...guessed, ...input.guessed]);
      }
      return this.addHeap(aliases.count, guessed);
    } catch (thrown) {
      if (!(thrown instanceof OpenChoice)) throw thrown;
      return this.branch(thrown, goals.slice(at), guessed);
    }
  }

  branch({ key, options }, goals, guessed) {
    const { made, used } = this.input;
    // A field needs a target only if its holder is reached.
    const holder = key.cases ? this.start.objects.findIndex((object) => object.fields.includes(key)) : -1;
    const reasons = options.length ? new Set([[...made].find(([, option]) => option.object === holder)?.[0]]) : used;
    for (const option of options) {
      made.set(key, option);
      const own = key.cases ? testsOf(this.start, option).map((text) => ({ text, cause: key })) : [];
      // The goal that needs the choice refutes most options, and for fewer reasons than their own guards do.
      const isRefuted = goals.length > 0 && this.input.decided(goals[0].text) === false;
      const conflict = isRefuted ? this.input.used.add(goals[0].cause) : this.search([...own, ...goals], guessed);
      made.delete(key);
      if (!conflict.delete(key) || this.isStopped) return conflict;
      for (const reason of conflict) reasons.add(reason);
    }
    return reasons;
  }

  caseAtEnd(field) {
    const one = field.cases.find((each) => testsOf(this.end, each).every((text) => this.input.holds(text)));
    if (!one) throw new OpenChoice(field, []);
    return one;
  }

  addHeap(aliases, guessedBefore) {
    const { input } = this;
    input.begin();
    const start = heapOf(this.start, (field) => (field.cases.length > 1 || "object" in field.cases[0] ? input.caseAtStart(field) : field.cases[0]));
    const end = heapOf(this.end, (field) => this.caseAtEnd(field));
    const { used } = input, guessed = new Set([...guessedBefore, ...input.guessed]), fields = [start, end].flatMap(fieldsOf);
    if (aliases === 0 && !this.mayDemandAliases) guessed.delete("arithmetic");
    for (const { cases: [one] } of fields.filter(isPrimitive)) one.value = input.simplified(one.value);
    const key = JSON.stringify(fields.map((field) => field.cases[0].value));
    const isChecked = guessed.size === 0, heaps = isChecked ? this.found : this.unchecked;
    if (heaps.size < mostHeaps) heaps.set(key, { start, end, aliases, isChecked });
    return used;
  }
}

/** The number of guarded values in a heap. */
const guardedCount = (heap) => fieldsOf(heap).reduce((sum, { cases }) => sum + (cases.length > 1 ? cases.length : 0), 0);

/** `all`: pairs of heaps, at the start and at the end; none if the path has no guards. `isWhole`: there are no others. */
function heapsOf(path, start) {
  return guardedCount(start) + guardedCount(path.heap) ? new CaseSearch(path, start).run() : { all: [], isWhole: true };
}
