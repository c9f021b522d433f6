(* SPDX-License-Identifier: Apache-2.0 *)
(* Runs the extracted rules on one case from the standard input; ../model_text.hpp describes the format.
   Prints one line for each path of each policy, and for each heap the paths that admit it, with their results. *)
open Rules

exception Too_large

(* The formulas are trees, so a few programs need too much work. It is counted in nodes of queries and in steps. *)
let work = ref 0
let spend () = incr work; if !work > 400_000 then raise Too_large
let rec weigh f = spend (); match f with Not f -> weigh f | And (f, g) | Or (f, g) -> weigh f; weigh g | _ -> ()
let sat g = weigh g; solve g

let word () = Scanf.scanf " %s" Fun.id
let int () = int_of_string (word ())
let rec nat_of n = if n = 0 then O else S (nat_of (n - 1))
let rec int_of = function O -> 0 | S n -> 1 + int_of n
let nat () = nat_of (int ())
let rec times n read = if n = 0 then [] else let x = read () in x :: times (n - 1) read
let list read = times (int ()) read

(* The fields that the case mentions, by number. *)
let known_fields = ref []

let field () =
  let field_number = nat () in
  let f = { field_number; field_class = (match word () with "bool" -> None | c -> Some (nat_of (int_of_string c))) } in
  if not (List.mem f !known_fields) then known_fields := List.merge compare [f] !known_fields;
  f

let rec expr () =
  match word () with
  | "var" -> Var (nat ())
  | "null" -> NullLiteral
  | "true" -> BoolLiteral true
  | "false" -> BoolLiteral false
  | "new" -> New (nat ())
  | "read" -> let e = expr () in ReadField (e, field ())
  | "write" -> let x = nat () in let f = field () in WriteField (x, f, expr ())
  | "assign" -> let x = nat () in Assign (x, expr ())
  | "equal" -> let a = expr () in Equal (a, expr ())
  | "if" -> let a = expr () in let b = expr () in If (a, b, expr ())
  | "let" -> let x = nat () in let a = expr () in LetIn (x, a, expr ())
  | "invoke" -> let e = expr () in let m = nat () in Invoke (e, m, list expr)
  | "begin" -> Begin (list expr)
  | other -> failwith ("unknown expression: " ^ other)

let location () =
  match word () with
  | "null" -> Null
  | "arguments" -> Arguments
  | c -> Given (nat_of (int_of_string c), nat ())

let heap () =
  let cell read () = let l = location () in let f = field () in ((l, f), read ()) in
  let objects = list location in
  let targets = list (cell location) in
  let truths = list (cell (fun () -> true)) in
  objects,
  { references = (fun u -> Option.value (List.assoc_opt u targets) ~default:Null); booleans = (fun u -> List.mem_assoc u truths) }

let finals policy p limits =
  let rec go found = function
    | [] -> found
    | s :: rest -> spend (); if ended s then go (s :: found) rest else go found (step policy p limits s @ rest) in
  go [] [start policy p]

let path_text s =
  let decision (kind, result) =
    (match kind with Equality -> "e" | Branch -> "b" | NullCheck -> "n") ^ if result then "1" else "0" in
  String.concat "" (List.rev_map decision s.decisions) ^ "/" ^
  match s.regs.control with
  | Returned _ -> "returned"
  | Failed NullDereference -> "null dereference"
  | Failed Cut -> "cut"
  | Failed Stuck | Eval _ | Return _ -> "stuck"

(* The valuation under which the input satisfies a lazy path, if it does. *)
let fitting input (s : lazy_store) =
  let v = valuation_of input s in
  let objects = Null :: List.map (object_at input) s.discovered in
  if List.for_all (fun ((l, f), t) -> object_at input t = object_at input (Input (l, f))) s.choices
     && List.length (List.sort_uniq compare objects) = List.length objects && eval v.bit s.condition
  then Some v else None

(* A store under a valuation: its input objects, the content of a place, and the meaning of references and booleans. *)
type ('r, 'b) view = {
  present : location list;
  reference_at : place -> 'r;
  boolean_at : place -> 'b;
  targets : 'r -> location list;
  truth : 'b -> bool;
}

let concrete_view present h =
  { present; reference_at = h.references; boolean_at = h.booleans; targets = (fun l -> [l]); truth = Fun.id }

let lazy_view v s =
  { present = s.discovered; reference_at = (fun u -> Option.value (s.fields u) ~default:Uninitialised); boolean_at = s.terms;
    targets = (fun l -> [l]); truth = eval v.bit }

let summary_view v s =
  let targets r = List.sort_uniq compare (List.filter_map (fun (g, l) -> if holds v g then Some l else None) r) in
  { present = List.filter (fun l -> holds v (s.exists_under l)) s.inputs; reference_at = s.cells; boolean_at = s.bits;
    targets; truth = holds v }

(* ../result_text.hpp describes the format. *)
let result_text input view s =
  let name l = match object_at input l with
    | Null -> "null"
    | Given (_, n) -> "in" ^ string_of_int (int_of n)
    | Allocated n -> "new" ^ string_of_int (int_of n)
    | Uninitialised | Arguments | Input _ -> "?" in
  let value = function
    | Ref r -> String.concat "|" (List.map name (view.targets r))
    | Boolean b -> string_of_bool (view.truth b) in
  let change l f =
    let before, now = match f.field_class with
      | Some _ -> name (Input (l, f)), value (Ref (view.reference_at (l, f)))
      | None -> string_of_bool (bit_at input (l, f)), value (Boolean (view.boolean_at (l, f))) in
    if now = "?" || now = before then "" else Printf.sprintf " %d=%s" (int_of f.field_number) now in
  let object_text l = name l ^ "{" ^ String.concat "" (List.map (change l) !known_fields) ^ " }" in
  let allocated = List.init (int_of s.regs.allocations) (fun n -> Allocated (nat_of n)) in
  let result = match s.regs.control with Returned v -> value v | _ -> "-" in
  String.concat " " (result :: List.sort compare (List.map object_text (view.present @ allocated)))

let () =
  let bound_k = nat () in
  let limits = { bound_k; unwind = nat () } in
  let bodies = list expr in
  let entry = nat () in
  let entry_class = nat () in
  let p = { bodies; entry; entry_class; parameters = list field } in
  let heaps = list heap in
  try
    let lazies = finals (lazy0 sat p limits) p limits in
    let summaries = finals (summary sat p limits) p limits in
    let print label s places =
      Printf.printf "%s %s%s\n" label (path_text s) (if left_out limits places then ", heaps left out" else "") in
    List.iter (fun s -> print "lazy" s (List.map fst s.store.choices)) lazies;
    List.iter (fun s -> print "summary" s s.store.initialised) summaries;
    heaps |> List.iteri (fun i (objects, input) ->
      let print label view s = Printf.printf "heap %d %s %s: %s\n" i label (path_text s) (result_text input (view s.store) s) in
      List.iter (print "concrete" (concrete_view objects)) (finals (concrete input) p limits);
      lazies |> List.iter (fun a ->
        fitting input a.store |> Option.iter (fun v ->
          print "lazy" (lazy_view v) a;
          List.iter (print "summary" (summary_view v)) (List.filter (fun b -> holds v b.store.path) summaries))))
  with Too_large -> print_string "too large\n"
