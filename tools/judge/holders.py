# SPDX-License-Identifier: Apache-2.0
"""The objects that hold a value: arrays, collections, classes of the program and functions. Any of them can hold any other."""
from collections.abc import Callable
from dataclasses import replace

from leaves import Shape, random_leaf
from source import Builder, block, simple


def value(b: Builder, shape: Shape, is_good: bool) -> str:
    """Returns an expression for a value on which the observers succeed, or may fail."""
    ready = shape.good if is_good else shape.bad
    if not is_good and not shape.is_primitive() and b.chance(0.12):
        return f"(({shape.type}) null)"
    if shape.inner is None or ready and b.chance(0.4):
        return b.pick(ready)
    return b.fill(b.pick(shape.makes), v=value(b, shape.inner, is_good))


def typed(shape: Shape, inner: Shape) -> Shape:
    """Completes a holder whose templates have #T for the inner type."""
    def each(templates: list[str]) -> list[str]:
        return [one.replace("#T", inner.type) for one in templates]
    return replace(shape, type=each([shape.type])[0], inner=inner, good=each(shape.good), bad=each(shape.bad),
                   damages=each(shape.damages), makes=each(shape.makes), present=each([shape.present])[0],
                   reads=each(shape.reads), stores=each(shape.stores), copies=each(shape.copies),
                   views=[(each([of])[0], each([view])[0]) for of, view in shape.views])


def array(b: Builder, inner: Shape) -> Shape:
    if "<" in inner.type:
        return sequence(b, inner)
    shape = Shape("#T[]", bad=["new #T[] {}"], makes=["new #T[] {#v}", "new #T[] {#v, #v}"], present="#e.length > 0",
                  reads=["#e[0]", "#e[0]", "#e[#e.length - 1]"], copies=["#e.clone()", "Arrays.copyOf(#e, 1)"],
                  stores=["#e[0] = #v;", "#e[0] = #v;", "Arrays.fill(#e, #v);", "System.arraycopy(new #T[] {#v}, 0, #e, 0, 1);"])
    if inner.zeroed:
        shape = replace(shape, zeroed=inner.zeroed + "[2]", good=[f"(new {inner.zeroed}[2])"] * 3)
    if inner.type == "char":
        shape.damages.extend(['"0".getChars(0, 1, #e, 0);', 'new StringBuilder("0").getChars(0, 1, #e, 0);',
                              "Character.toChars(48, #e, 0);"])
    if inner.type == "int":
        shape.damages.extend(["#e[0]--;", "Arrays.setAll(#e, #n -> 0);", "java.nio.IntBuffer.wrap(#e).put(0);"])
        shape.views.append(("java.nio.IntBuffer", "java.nio.IntBuffer.wrap(#e)"))
    if not inner.is_primitive():
        shape.stores.extend(["Arrays.<#T>asList(#e).set(0, #v);", "Collections.<#T>singletonList(#v).toArray(#e);"])
        shape.views.extend([("Object[]", "#e"), ("Object[]", "#e.clone()"), ("List<#T>", "Arrays.<#T>asList(#e)")])
    return typed(shape, inner)


def sequence(b: Builder, inner: Shape) -> Shape:
    growing = ["new ArrayList<#T>(Collections.<#T>singletonList(#v))", "new LinkedList<#T>(Collections.<#T>singletonList(#v))"]
    fixed = ["Arrays.<#T>asList(#v, #v)", "List.<#T>of(#v)", "Collections.<#T>singletonList(#v)",
             f"Collections.<#T>unmodifiableList({growing[0]})", "Collections.<#T>nCopies(1, #v)"]
    of = b.pick(["List", "List", "List", "ArrayList", "Collection"])
    makes = growing[:1] if of == "ArrayList" else [b.pick(growing if b.chance(0.55) else fixed)]
    shape = Shape(f"{of}<#T>", bad=["new ArrayList<#T>()"], makes=makes, present="!#e.isEmpty()", reads=["#e.iterator().next()"],
                  damages=["#e.clear();", "#e.removeIf(#n -> true);"], stores=["#e.clear(); #e.add(#v);"],
                  copies=["new ArrayList<#T>(#e)"],
                  views=[("Iterator<#T>", "#e.iterator()"), ("Iterable<#T>", "#e"), ("Object[]", "#e.toArray()"),
                         ("Collection<#T>", "Collections.<#T>unmodifiableCollection(#e)"), ("Runnable", "#e::clear")])
    if of != "Collection":
        shape.reads.extend(["#e.get(0)"] * 3)
        shape.stores.extend(["#e.set(0, #v);", "#e.add(0, #v);", "Collections.<#T>fill(#e, #v);", "#e.replaceAll(#n -> #v);"])
        shape.damages.extend(["#e.remove(0);", "#e.subList(0, 1).clear();"])
        shape.views.extend([("ListIterator<#T>", "#e.listIterator()"), ("List<#T>", "#e.subList(0, #e.size())")])
    if of == "List":
        shape.copies.extend(["Collections.<#T>unmodifiableList(#e)", "Collections.<#T>synchronizedList(#e)"])
    return typed(shape, inner.boxed())


def container(b: Builder, inner: Shape) -> Shape:
    one = 'Collections.<String, #T>singletonMap("a", #v)'
    mapping = Shape(
        "Map<String, #T>", bad=["new HashMap<String, #T>()"], present='#e.containsKey("a")',
        makes=[b.pick([f"new HashMap<String, #T>({one})", f"new TreeMap<String, #T>({one})",
                       'Map.<String, #T>of("a", #v)', 'Map.<String, #T>ofEntries(Map.<String, #T>entry("a", #v))', one])],
        reads=['#e.get("a")', "#e.values().iterator().next()"], damages=["#e.clear();", "#e.keySet().clear();"],
        stores=['#e.put("a", #v);', "#e.entrySet().iterator().next().setValue(#v);", '#e.replace("a", #v);'],
        copies=["new HashMap<String, #T>(#e)", "Collections.<String, #T>unmodifiableMap(#e)"],
        views=[("Collection<#T>", "#e.values()"), ("Set<String>", "#e.keySet()"),
               ("Set<Map.Entry<String, #T>>", "#e.entrySet()")])
    optional = Shape("Optional<#T>", bad=["Optional.<#T>empty()"], makes=["Optional.<#T>ofNullable(#v)"],
                     present="#e.isPresent()", reads=["#e.get()", "#e.orElse(null)"])
    return typed(b.pick([
        mapping, mapping, optional, optional,
        Shape("AtomicReference<#T>", makes=["new AtomicReference<#T>(#v)"], reads=["#e.get()"],
              stores=["#e.set(#v);", "#e.getAndSet(#v);"]),
        Shape("Map.Entry<String, #T>", reads=["#e.getValue()"], stores=["#e.setValue(#v);"],
              makes=[b.pick(['new AbstractMap.SimpleEntry<String, #T>("a", #v)', 'Map.<String, #T>entry("a", #v)'])]),
        Shape("Deque<#T>", makes=[b.pick(["new ArrayDeque", "new LinkedList"]) + "<#T>(Collections.<#T>singletonList(#v))"],
              present="!#e.isEmpty()", reads=["#e.peek()", "#e.getFirst()", "#e.pop()"], stores=["#e.push(#v);"],
              damages=["#e.poll();"], views=[("Iterator<#T>", "#e.descendingIterator()")]),
        Shape("Iterator<#T>", makes=["Collections.<#T>singletonList(#v).iterator()"], present="#e.hasNext()",
              reads=["#e.next()"]),
    ]), inner.boxed())


def wildcard(b: Builder, inner: Shape) -> Shape:
    """A container that is read through a wildcard type, perhaps by a generic method."""
    if inner.type.endswith("[]"):
        return container(b, inner)  # javac does not index a captured type.
    inner = inner.boxed()
    argument = "?" if inner.type == "Object" else "? extends #T"
    if b.chance(0.4):
        return typed(Shape(f"List<{argument}>", makes=["new ArrayList<#T>(Collections.<#T>singletonList(#v))"],
                           present="!#e.isEmpty()", reads=["#e.get(0)"], damages=["#e.clear();", "#e.set(0, null);"]), inner)
    name = b.fresh("or")
    b.app.add(*block(f"static <T> T {name}(Optional<? extends T> a, T b)", ["return a != null && a.isPresent() ? a.get() : b;"]))
    other = '"a"' if inner.type == "Object" else value(b, inner, True)
    return typed(Shape(f"Optional<{argument}>", makes=["Optional.<#T>ofNullable(#v)"], reads=[f"App.{name}(#e, {other})"]), inner)


def erased(b: Builder, inner: Shape) -> Shape:
    inner = inner.boxed()
    if "<" in inner.type or inner.type == "Object":
        return box(b, inner)
    return typed(Shape("Object", makes=["((Object) (#v))"], present="#e instanceof #T", reads=["((#T) #e)"]), inner)


def box(b: Builder, inner: Shape) -> Shape:
    """A class of the program with one field, perhaps behind a supertype."""
    is_generic = b.chance(0.35)
    inner = inner.boxed() if is_generic else inner
    of, formal, actual = ("T", "<T>", "<#T>") if is_generic else (inner.type, "", "")
    if b.release >= 17 and b.chance(0.12):
        record = b.declare("Pair", "record", f"{formal}({of} held)")
        return typed(Shape(record.name + actual, makes=[f"new {record.name}{actual}(#v)"], reads=["#e.held()"]), inner)
    is_final, get, put, held = b.chance(0.3), b.fresh("get"), b.fresh("put"), b.fresh("held")
    front_kind = b.pick(["", "", "", "interface", "abstract class", "class"])
    front = b.declare("Front", front_kind, formal) if front_kind else None
    extends = f" {'implements' if front_kind == 'interface' else 'extends'} {front.name}{formal}" if front else ""
    made = b.declare("Box", b.pick(["class", "final class"]), formal + extends)
    access = b.pick(["private ", "private ", ""])
    made.add(f"{access}{'final ' if is_final else ''}{of} {held};")
    made.add(*block(f"{simple(made.name)}({of} value)", [f"{held} = value;"]))
    made.add(*block(f"public {of} {get}()", [f"return {held};"]))
    shape = Shape((front or made).name + actual, makes=[f"new {made.name}{actual}(#v)"], reads=[f"#e.{get}()"])
    if front_kind == "class" and front:
        front.add(*block(f"public {of} {get}()", [f"return {'null' if is_generic else value(b, inner, True)};"]))
    elif front:
        front.add(f"public abstract {of} {get}();")
    if not is_final:
        made.add(*block(f"{b.pick(['public ', ''])}void {put}({of} value)", [f"{held} = value;"]))
        target = f"(({made.name}{actual}) #e)" if front else "#e"
        shape.stores.append(f"{target}.{put}(#v);" if access else f"{target}.{held} = #v;")
    if not access and not front:
        shape.reads.append(f"#e.{held}")
    return typed(shape, inner)


def function(b: Builder, inner: Shape) -> Shape:
    """A functional interface with some of: lambdas, method references, anonymous and named classes, and one with state."""
    if b.chance(0.35):
        inner, get = inner.boxed(), "get"
        of = f"Supplier<{inner.type}>"
    else:
        face, get = b.declare("Source", "interface"), b.fresh("get")
        face.add(f"{inner.type} {get}();")
        of = face.name
    makes = [f"(({of}) () -> #v)", f"new {of}() {{ public #T {get}() {{ return #v; }} }}",
             f"(({of}) Optional.<{inner.boxed().type}>of(#v)::get)"]
    good = []
    if b.chance(0.6):
        named = b.declare("Usual", "class", f" implements {of}")
        named.add(*block(f"public {inner.type} {get}()", [f"return {value(b, inner, True)};"]))
        good = [f"new {named.name}()"] * 3
    if b.chance(0.4):
        name = b.fresh("once")
        state, test = b.pick([("int[] calls = {0};", "calls[0]++ == 0"),
                              ("AtomicBoolean used = new AtomicBoolean();", "!used.getAndSet(true)")])
        b.app.add(*block(f"static {of} {name}({inner.type} first)",
                         [state, f"return () -> {test} ? first : {value(b, inner, False)};"]))
        makes = [f"App.{name}(#v)"]
    return typed(Shape(of, good=good, makes=makes, reads=[f"#e.{get}()"]), inner)


HOLDERS: list[Callable[[Builder, Shape], Shape]] = [
    array, array, array, array, sequence, sequence, container, container, wildcard, erased, box, box, box, function, function]


def random_shape(b: Builder, identity_share: float) -> Shape:
    shape = random_leaf(b, identity_share)
    for _ in range(b.pick([0, 0, 1, 1, 1, 1, 2, 2, 3])):
        shape = (array if shape.zeroed and b.chance(0.6) else b.pick(HOLDERS))(b, shape)
    return shape
