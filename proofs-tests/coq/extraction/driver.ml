(* SPDX-License-Identifier: Apache-2.0 *)
(* Runs the extracted rules on one case from the standard input.
   Prints one line for each path of each policy, and for each heap the paths that admit it, with their results. *)
open Rules
open Case

let finals policy p limits =
  let rec go found = function
    | [] -> found
    | s :: rest -> Work.spend (); if ended s then go (s :: found) rest else go found (step policy p limits s @ rest) in
  go [] [start policy p]

let path_text s =
  let decision (kind, result) =
    let side letter = letter ^ if result then "1" else "0" in
    match kind with
    | Equality -> side "e" | Branch -> side "b" | NullCheck -> side "n" | ZeroCheck -> side "z" | ClassCheck -> side "c"
    | BoundsCheck -> side "r" | Handler -> side "h"
    | Recheck -> if result then "null again" else ""
    | Dispatch m -> if result then "d" ^ string_of_int (int_of m) else ""
    | UncaughtAs c -> if result then "u" ^ string_of_int (int_of c) else "" in
  String.concat "" (List.rev_map decision s.decisions) ^ "/" ^
  match s.regs.control with
  | Returned _ -> "returned"
  | Failed NullDereference -> "null dereference"
  | Failed AssertionFailure -> "assertion failure"
  | Failed DivisionByZero -> "division by zero"
  | Failed ClassCast -> "class cast failure"
  | Failed NegativeSize -> "negative array size"
  | Failed OutOfBounds -> "index out of bounds"
  | Failed (Uncaught c) -> "uncaught exception " ^ string_of_int (int_of c)
  | Failed Excluded -> "excluded"
  | Failed Cut -> "cut"
  | Failed Stuck | Eval _ | Return _ | Leave _ -> "stuck"

(* [fits] of Representation.v *)
let fits input (s : lazy_store) =
  let distinct objects = List.length (List.sort_uniq compare objects) = List.length objects in
  List.for_all (fun ((l, f), t) -> object_at input t = target_at input l f) (List.rev s.choices)
  && List.for_all (fun l -> class_of (object_at input l) = class_of l) s.discovered
  && distinct (Null :: List.map (object_at input) s.discovered) && eval (scalar_at input) s.condition

(* [is_model] of Trace.v, for a well-typed input *)
let takes p limits (objects, input) t =
  let rec literals_hold = function
    | [] -> true
    | Literal c :: older -> literals_hold older && meets p limits input older (Holds c)
    | _ :: older -> literals_hold older in
  let bounded o = match depth p input t o with Some d -> allows limits.bound_k d | None -> true in
  literals_hold t && List.for_all bounded objects

(* A store on an input: its input objects, the content of a place, and the meaning of a value. *)
type ('r, 'b) view = {
  present : location list;
  targets_at : place -> location list;
  content_at : place -> z;
  targets : 'r -> location list;
  content : 'b -> z;
}

let concrete_view present h =
  { present; targets_at = (fun u -> [h.references u]); content_at = h.scalars; targets = (fun l -> [l]); content = Fun.id }

let lazy_view input s =
  let content = compute (scalar_at input) in
  { present = s.discovered; targets_at = (fun u -> [Option.value (s.fields u) ~default:Uninitialised]);
    content_at = (fun u -> content (s.terms u)); targets = (fun l -> [l]); content }

let listed_view v s =
  let targets r = List.sort_uniq compare (List.filter_map (fun (g, l) -> if holds v g then Some l else None) r) in
  { present = List.filter (fun l -> holds v (s.exists_under l)) s.inputs; targets_at = (fun u -> targets (s.cells u));
    content_at = (fun u -> value_under v (s.contents u)); targets; content = value_under v }

let deferred_view p (objects, input) { events = t; _ } =
  { (concrete_view (List.filter (fun o -> depth p input t o <> None) objects) (heap_after input t)) with
    targets = (fun r -> [object_of (versions input t) r]); content = compute (test_value (versions input t)) }

(* ../result_text.hpp describes the format. *)
let result_text p classes (objects, input) view s =
  let numbered = List.mapi (fun i o -> o, "in" ^ string_of_int i) objects in
  let name l = match object_at input l with
    | Null -> "null"
    | Allocated (_, n) -> "new" ^ string_of_int (int_of n)
    | o -> Option.value (List.assoc_opt o numbered) ~default:"?" in
  let names ls = String.concat "|" (List.map name ls) in
  let number a = string_of_int (int_of_z a) in
  let change l f =
    let before, now = match f.field_type with
      | Classes _ -> name (target_at input l f), names (view.targets_at (l, f))
      | Range _ -> number (scalar_at input (l, f)), number (view.content_at (l, f)) in
    let slot = int_of f.field_number - if l = Roots then List.length p.parameters else 0 in
    if now = "?" || now = before then "" else Printf.sprintf " %d=%s" slot now in
  let object_text ls = name (List.hd ls) ^ "{" ^ String.concat "" (List.concat_map (fun l -> List.map (change l) !known_fields) ls) ^ " }" in
  (* The engine has no object for the roots without static fields, and none for the receiver of a static entry method. *)
  let is_shown l = chain l <> O || List.mem l objects in
  let given = List.map (fun l -> [l]) (List.filter is_shown (Roots :: List.filter ((<>) Roots) view.present)) in
  (* Of the locations with one number, only that of the allocated class has changed. *)
  let allocated = List.init (int_of s.regs.allocations) (fun n -> List.init classes (fun c -> Allocated (nat_of c, nat_of n))) in
  let result = match s.regs.control with
    | Returned (Ref r) -> names (view.targets r)
    | Returned (Scalar b) -> number (view.content b)
    | _ -> "-" in
  result ^ " " ^ String.concat " " (List.sort compare (List.map object_text (given @ allocated)))

let () =
  Work.limit := int ();
  let limits = bounds () in
  let classes = int () in
  let p = program () in
  let heaps = list heap in
  let explore label policy is_left_out =
    Work.renew ();
    let all = finals policy p limits in
    List.iter (fun s -> Printf.printf "%s %s%s\n" label (path_text s) (if is_left_out s.store then ", heaps left out" else "")) all;
    all in
  try
    let lazies = explore "lazy" (lazy0 Guard_queries.sat p limits) (fun s -> left_out limits (List.map fst s.choices)) in
    let listed = explore "listed" (summary Guard_queries.sat p limits) (fun s -> left_out limits s.initialised) in
    let traces = explore "deferred" (deferred (Trace_queries.may p limits)) (fun s -> s.heaps_left_out) in
    heaps |> List.iteri (fun i ((objects, input) as heap) ->
      let print label view s = Printf.printf "heap %d %s %s: %s\n" i label (path_text s) (result_text p classes heap (view s.store) s) in
      Work.renew ();
      List.iter (print "concrete" (concrete_view objects)) (finals (concrete input) p limits);
      List.iter (print "deferred" (deferred_view p heap)) (List.filter (fun b -> takes p limits heap b.store.events) traces);
      List.filter (fun a -> fits input a.store) lazies |> List.iter (fun a ->
        let v = valuation_of input a.store in
        print "lazy" (lazy_view input) a;
        List.iter (print "listed" (listed_view v)) (List.filter (fun b -> holds v b.store.path) listed)))
  with Work.Too_large -> print_string "too large\n"
