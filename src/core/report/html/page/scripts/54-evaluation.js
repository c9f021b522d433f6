// The value of a printed text on one input. An access path is followed through the heap at the start, where each field has
// one chosen target, and through the writes. Equality is then identity, and needs no rules of its own.
// A value is null, a truth value, an object or a number. Null also stands for the default value of any type.

const rootsOf = (heap) => [...heap.roots, ...(heap.statics ?? [])];
const fieldsOf = (heap) => [...rootsOf(heap), ...heap.objects.flatMap((object) => object.fields)];
const isPrimitive = (field) => /^(bool|boolean|byte|char|short|int|long|float|double)$/.test(field.type);
const isObject = (value) => value?.name !== undefined;
const asNumber = (value) => (value?.unknown === undefined ? numberAt(value?.name ?? "", Number(value === true)) : value);
const identityOf = (value) => `(${asNumber(value).unknown} + ${asNumber(value).offset})`;
const largestExact = 2 ** 30;  // sums of larger literals may overflow

class Evaluation extends Choices {
  parses = new Map();
  values = new Map();
  work = 0;
  metShortened = false;

  constructor(path, start) {
    super();
    this.start = start;
    this.call = { name: "", fields: rootsOf(start) };
    this.isDeferred = path.writes !== undefined;
    this.writes = (path.writes ?? []).toReversed();
    this.definitions = new Map((path.definitions ?? []).map(({ name, value }) => [name, value]));
    this.objects = new Map(start.objects.map((object) => [object.name, object]));
    this.constants = new Map(fieldsOf(start).filter((field) => !isPrimitive(field)).flatMap((field) => field.cases)
      .filter((one) => one.object === undefined && !["null", "?"].includes(one.value)).map(({ value }) => [value, { name: value }]));
  }

  begin() {
    this.used = new Set();
    this.values.clear();
    this.guessed = new Set();  // what was taken for an unknown of its own: "arithmetic", or a "text" that is not understood
  }

  guess(kind, unknown) {
    this.guessed.add(kind);
    return numberAt(unknown);
  }

  parsed(text) {
    if (!this.parses.has(text)) this.parses.set(text, parsed(text));
    return this.parses.get(text);
  }

  holds(text) {
    const value = this.value(text);
    return value === null || typeof value === "boolean" ? Boolean(value) : this.truth(identityOf(value));
  }

  value(text) {
    ++this.work;
    if (!this.values.has(text)) this.values.set(text, this.computed(this.parsed(text)));
    return this.values.get(text);
  }

  computed([operator, ...operands]) {
    const [a, b, c] = operands;
    switch (operator) {
      case "literal": return a;
      case "integer": return Math.abs(a) < largestExact ? numberAt("", a) : this.guess("arithmetic", String(a));
      case "shortened": this.metShortened = true; throw new OpenChoice(operator, []);
      case "if": return this.value(this.holds(a) ? b : c);
      case "or": return operands.some((one) => this.holds(one));
      case "and": return operands.every((one) => this.holds(one));
      case "not": return !this.holds(a);
      case "=": return this.isEqual(this.value(a), this.value(b));
      case "<": return this.isLess(asNumber(this.value(a)), asNumber(this.value(b)));
      case ">": return this.computed(["<", b, a]);
      case "arithmetic": return this.arithmetic(a, asNumber(this.value(b)), asNumber(this.value(c)));
      case "is the fresh": return this.isFoundAt(this.value(a), b);
      case "is a fresh": return this.isFoundAt(this.value(a), a) && this.isFreshOf(a, b);
      case "read": return this.read(a, b);
      default: return this.classTest(operator, a, b);
    }
  }

  isEqual(a, b) {
    if (a?.unknown === undefined && b?.unknown === undefined) return a === b;
    return !this.isLess(asNumber(a), asNumber(b)) && !this.isLess(asNumber(b), asNumber(a));
  }

  arithmetic(word, a, b) {
    if (word === "+" && !(a.unknown && b.unknown)) return numberAt(a.unknown || b.unknown, a.offset + b.offset);
    if (word === "-" && !b.unknown) return numberAt(a.unknown, a.offset - b.offset);
    return this.guess("arithmetic", identityOf(a) + word + identityOf(b));
  }

  /** Objects that were found at one access path have its name, and a class or a number in brackets. */
  isFoundAt(value, name) {
    if (value !== null && !isObject(value)) return this.guess("text", `${identityOf(value)} is ${name}`);
    return value !== null && (value.name === name || value.name.startsWith(`${name} (`));
  }

  /** A fresh object is named by the base of its classes, which tests may have excluded since. */
  isFreshOf(name, base) {
    const hasBase = (object) => object?.class?.split(" | ").includes(base) ?? false;
    const fresh = this.start.objects.filter((object) => this.isFoundAt(object, name));
    return fresh.some(hasBase) ? hasBase(this.value(name)) : fresh.length === 1 || this.guess("text", `${name} is a fresh ${base}`);
  }

  /** The page has no class hierarchy. With deferred sets, a reference's fresh objects have only classes that pass its tests. */
  classTest(word, subject, wanted) {
    const object = this.value(subject);
    if (object === null) return word === "fits";
    if (!object.class) return this.guess("text", `${identityOf(object)} ${word} ${wanted}`);
    const own = this.choice(`class of ${object.name}`, object.class.split(" | "));
    if (word === "is a") return own === wanted;
    if (own === (word === "runs" ? parsedPlace(wanted).holder : wanted)) return true;
    const passes = this.isDeferred && this.start.objects.some((one) => this.isFoundAt(one, subject) && one.class.split(" | ").includes(own));
    if (!passes) this.guessed.add("text");
    return this.truth(`${own} has ${wanted}`);
  }

  isRoot(name) { return this.call.fields.some((field) => field.name === name); }

  placeOf(text) { return this.isRoot(text) ? { name: text } : parsedPlace(text); }

  holderOf(place) { return place.holder ? this.value(place.holder) : this.call; }

  /** The object that a text names without being an access path. */
  namedObject(text) {
    const allocated = text.match(/^new (.+) #\d+$/);
    if (allocated && !this.objects.has(text)) this.objects.set(text, { name: text, class: allocated[1], isAllocated: true });
    if (allocated || text.endsWith(")")) return this.objects.get(text);
    return this.isRoot(text) ? undefined : this.constants.get(text);
  }

  /** The value at a place after the write with the number `after`. */
  read(text, after) {
    if (this.definitions.has(text)) return this.value(this.definitions.get(text));
    const named = this.namedObject(text);
    if (named) return named;
    const place = this.placeOf(text), holder = this.holderOf(place);
    if (holder === null) return null;
    const write = this.writes.find(({ number, field }) => {
      if (number > after) return false;
      const written = this.placeOf(field);
      return written.name === place.name && this.isEqual(this.holderOf(written), holder)
        && (!place.index || this.isEqual(this.value(written.index), this.value(place.index)));
    });
    return write ? this.value(write.value) : this.atStart(holder, place);
  }

  atStart(holder, { name, index }) {
    if (holder.isAllocated && name !== "length") return null;
    const isElement = (field) => /^\[\d+\]$/.test(field.name);
    const field = holder.fields?.find((one) => (index ? isElement(one) && this.isEqual(this.value(index), this.value(one.name.slice(1, -1))) : one.name === name));
    if (!field && index && holder.fields?.some(isElement)) throw new OpenChoice("an index beyond the bound", []);
    if (!field) return this.guess("text", `${identityOf(holder)}.${name ?? identityOf(this.value(index))}`);
    if (isPrimitive(field)) {
      const [{ value }] = field.cases;
      return ["literal", "integer"].includes(this.parsed(value)[0]) ? this.value(value) : numberAt(`${holder.name}.${field.name}`);
    }
    // A field that the path has not read may hold anything, so null will do.
    const one = this.caseAtStart(field);
    return this.start.objects[one.object] ?? this.constants.get(one.value) ?? null;
  }

  /** The fresh target is listed last, and is tried first. */
  caseAtStart(field) { return this.choice(field, this.made.has(field) ? null : field.cases.toReversed()); }

  /** Takes the branches of `if` that the chosen references decide. */
  simplified(text) {
    const [operator, test, yes, no] = this.parsed(this.definitions.get(text) ?? text);
    if (operator !== "if") return bare(text);
    const holds = this.decided(test);
    return holds !== undefined && [...this.used].every((key) => key.cases) ? this.simplified(holds ? yes : no) : bare(text);
  }

  /** Whether a test holds; undefined if that depends on an open choice. */
  decided(text) {
    this.begin();
    try {
      return this.holds(text);
    } catch (thrown) {
      if (thrown instanceof OpenChoice) return undefined;
      throw thrown;
    }
  }
}
