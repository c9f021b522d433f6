// The choices that make up one input of a path: the targets of references, classes, truth values and the order of numbers.

/** Thrown where an evaluation needs a choice that is still open. Without options, the evaluation fails. */
class OpenChoice {
  constructor(key, options) { this.key = key; this.options = options; }
}

/** A number is an unknown plus an offset. The unknown "" is zero. */
const numberAt = (unknown, offset = 0) => ({ unknown, offset });

class Choices {
  made = new Map();
  used = new Set();  // the keys of the choices that the current evaluation depends on

  choice(key, options) {
    if (!this.made.has(key)) throw new OpenChoice(key, options);
    this.used.add(key);
    return this.made.get(key);
  }

  truth(key) { return this.choice(`whether ${key}`, [true, false]); }

  /** True if the chosen bounds imply `from - to <= most`, which is a question of shortest paths. */
  implies({ from, to, most }) {
    const bounds = [...this.made].filter(([, option]) => option.most !== undefined);
    const best = new Map([[from, { length: 0, keys: [] }]]), waiting = [from];
    for (const at of waiting)
      for (const [key, bound] of bounds) {
        if (bound.from !== at) continue;
        const { length, keys } = best.get(at);
        if (length + bound.most >= best.get(bound.to)?.length) continue;
        best.set(bound.to, { length: length + bound.most, keys: [...keys, key] });
        waiting.push(bound.to);
      }
    if (!best.has(to) || best.get(to).length > most) return false;
    for (const key of best.get(to).keys) this.used.add(key);
    return true;
  }

  /** Only an order that is not implied becomes a choice, so the chosen bounds always have a solution. */
  isLess(a, b) {
    const less = { from: a.unknown, to: b.unknown, most: b.offset - a.offset - 1 };
    const notLess = { from: b.unknown, to: a.unknown, most: a.offset - b.offset };
    if (this.implies(less)) return true;
    if (this.implies(notLess)) return false;
    throw new OpenChoice(JSON.stringify(less), [less, notLess]);
  }
}
