# SPDX-License-Identifier: Apache-2.0
"""A grammar of calls on strings, builders, boxes, maps and sets. A # and a letter stand for an expression of a sort:

s string, c char, i int, p position, z boolean, x Integer, b builder, k key, m map from keys to Integer, t set of keys.
"""
Rules = dict[str, list[str]]

LITERALS: Rules = {
    # "Aa" and "BB" have one hash code.
    "s": ['""', '"a"', '"a"', '"b"', '"ab"', '"Aa"', '"BB"', '" a "', '"a,b"', '",a,"', '"0"', '"-12"', '"+7"', '"2147483648"',
          r'"\u00df"', r'"\u00ff"', r'"\u0131"', r'"\u2003a"', r'"\ud83d\ude00"', r'"\u0663"'],
    "c": ["'a'", "'A'", "','", "' '", "'0'", r"'\u00e9'", r"'\u0100'", r"'\ud83d'"],
    "i": ["0", "1", "2", "(-1)", "17", "127", "128", "(-129)", "Integer.MIN_VALUE"],
    "p": ["0", "0", "0", "1", "1", "2", "(-1)"],
    "z": ["true", "false"],
}
COMMON: Rules = {"i": ["(#i + #i)", "(#z ? #i : #i)"], "p": ["(#i & 1)", "(#i & 3)"], "z": ["(#i < #i)"],
                 "x": ["Integer.valueOf(#i)"]}
# The sort ; is a statement.
TOPICS: dict[str, Rules] = {
    "strings": {
        "s": ["(#s + #s)", "(#s + #c)", "#s.concat(#s)", "#s.substring(#p)", "#s.substring(#p, #p)", "#s.trim()", "#s.strip()",
              "#s.toUpperCase()", "#s.toLowerCase()", "#s.replace(#c, #c)", "#s.replace(#s, #s)", "#s.repeat(#p)",
              "new String(#s)", "String.valueOf(#c)", "String.join(#s, #s, #s)", '#s.split(",")[#p]',
              "new String(#s.toCharArray())", "(#z ? #s : #s)"],
        "c": ["#s.charAt(#p)", "Character.toUpperCase(#c)", "Character.toLowerCase(#c)", "((char) (#c + #i))"],
        "i": ["#s.length()", "#s.indexOf(#c)", "#s.indexOf(#s)", "#s.indexOf(#s, #p)", "#s.lastIndexOf(#c)",
              "#s.lastIndexOf(#s)", "#s.compareTo(#s)", "#s.compareToIgnoreCase(#s)", "#s.hashCode()", "#s.codePointAt(#p)",
              "((int) #c)", '#s.split(",", #p).length',
              'switch (#s) { case "a" -> 1; case "Aa" -> 2; case "BB", "" -> 3; default -> 0; }'],
        "z": ["#s.equals(#s)", "#s.equalsIgnoreCase(#s)", "(#s == #s)", "#s.startsWith(#s)", "#s.startsWith(#s, #p)",
              "#s.endsWith(#s)", "#s.contains(#s)", "#s.isEmpty()", "#s.isBlank()", "Character.isDigit(#c)",
              "Character.isLetter(#c)", "Character.isWhitespace(#c)", "#s.regionMatches(#z, #p, #s, #p, #p)"],
    },
    "numerals": {
        "s": ["(#s + #i)", "(#s + #x)", "(#s + #z)", "String.valueOf(#i)", "Long.toString(#i * 3L)", "Integer.toHexString(#i)"],
        "i": ["Integer.parseInt(#s)", "Integer.parseInt(#s, 16)", "((int) Long.parseLong(#s))", "Character.digit(#c, 10)",
              "#s.length()", "((int) #s.charAt(#p))"],
    },
    "builders": {
        ";": ["#b.append(#s);", "#b.append(#c);", "#b.append(#i);", "#b.append(#b);", "#b.append(#s, #p, #p);",
              "#b.insert(#p, #s);", "#b.insert(#p, #c);", "#b.setLength(#p);", "#b.setCharAt(#p, #c);", "#b.deleteCharAt(#p);",
              "#b.delete(#p, #p);", "#b.replace(#p, #p, #s);", "#b.reverse();"],
        "s": ["#b.toString()", "#b.substring(#p)"],
        "i": ["#b.length()", "#b.indexOf(#s)", "#b.compareTo(#b)", "((int) #b.charAt(#p))", "#b.toString().hashCode()"],
        "z": ["#s.contentEquals(#b)"],
    },
    "boxes": {
        "x": ["new Integer(#i)", "(#z ? #x : null)", "((Integer) (#x + 1))"],
        "i": ["#x.intValue()", "#x.compareTo(#x)", "Objects.hashCode(#x)", "Arrays.asList(#x, #x).indexOf(#x)"],
        "z": ["(#x == #x)", "(#x == #x)", "((Object) #x == (Object) #i)", "#x.equals(#x)", "#x.equals((long) #i)",
              "((Long) (long) #i == (Long) (long) #i)", "((Character) #c == (Character) #c)",
              "((Byte) (byte) #i == (Byte) (byte) #i)", "((Object) (short) #i == (Object) #i)", "((Boolean) #z == (Boolean) #z)"],
    },
    "maps": {
        ";": ["#m.put(#k, #x);", "#m.put(#k, #i);", "#m.put(#k, #i);", "#m.put(#k, null);", "#m.put(null, #i);",
              "#m.remove(#k);", "#m.putAll(#m);", "#m.get(#k);", "#m.merge(#k, #i, Integer::sum);",
              "#m.compute(#k, (k, v) -> v == null ? 1 : null);", "#m.computeIfAbsent(#k, k -> #m.put(#k, 1));",
              "#m.keySet().remove(#k);", "#m.values().removeIf(v -> v == 1);", "#m.replaceAll((k, v) -> v + 1);",
              "for (var e : #m.entrySet()) e.setValue(#i);", "#m.clear();"],
        "x": ["#m.get(#k)", "#m.put(#k, #i)", "#m.putIfAbsent(#k, #i)", "#m.remove(#k)", "#m.replace(#k, #i)"],
        "i": ["#m.size()", "#m.size()", "((int) #m.getOrDefault(#k, 3))", "Objects.hashCode(#x)", "Map.copyOf(#m).size()"],
        "z": ["#m.containsKey(#k)", "#m.containsValue(#x)", "#m.equals(#m)", "#m.remove(#k, #x)", "#m.equals(Map.of(#k, #i))",
              "#m.entrySet().contains(Map.entry(#k, #i))"],
    },
    "sets": {
        ";": ["#t.add(#k);", "#t.add(#k);", "#t.add(null);", "#t.remove(#k);", "#t.addAll(#t);", "#t.retainAll(#t);",
              "#t.removeAll(#t);"],
        "i": ["#t.size()", "#t.toArray().length", "Set.of(#k, #k).size()", "new HashSet<>(#t).size()"],
        "z": ["#t.add(#k)", "#t.contains(#k)", "#t.remove(#k)", "#t.containsAll(#t)", "#t.equals(#t)"],
    },
    "orders": {
        ";": ["#t.add(#k);", "#m.put(#k, #i);", "for (var k : #t) #t.remove(#k);", "for (var k : #m.keySet()) #m.put(#k, 1);",
              "{ var each = #t.iterator(); each.next(); each.remove(); }"],
        "i": ["new ArrayList<>(#t).indexOf(#k)", "new ArrayList<>(#m.keySet()).indexOf(#k)",
              "((int) #m.values().iterator().next())", "Arrays.asList(#m.values().toArray()).indexOf(#x)", "#m.hashCode()"],
        "z": ["#k.equals(#t.iterator().next())", "#k.equals(#t.stream().findFirst().orElse(null))"],
    },
}
MAPS = ["new HashMap<>()", "new HashMap<>()", "new HashMap<>(1)", "new LinkedHashMap<>()", "new LinkedHashMap<>(4, 0.75f, true)",
        "new TreeMap<>()", "new TreeMap<>(Collections.reverseOrder())", "new Hashtable<>()",
        "new java.util.concurrent.ConcurrentHashMap<>()"]
SETS = ["new HashSet<>()", "new HashSet<>()", "new LinkedHashSet<>()", "new TreeSet<>()"]
