(* SPDX-License-Identifier: Apache-2.0 *)
(* Runs the extracted rules on one case from the standard input; ../model_text.hpp describes the format.
   Prints one line for each path of each policy, and for each heap the summary paths that admit it. *)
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
let nat () = nat_of (int ())
let rec times n read = if n = 0 then [] else let x = read () in x :: times (n - 1) read
let list read = times (int ()) read

let field () =
  let field_number = nat () in
  { field_number; field_class = (match word () with "bool" -> None | c -> Some (nat_of (int_of_string c))) }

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
  let targets = list (cell location) in
  let truths = list (cell (fun () -> true)) in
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
    let runs = List.map (fun input -> finals (concrete input) p limits) heaps in
    let print label s = print_string (label ^ " " ^ path_text s ^ "\n") in
    List.iter (print "lazy") lazies;
    List.iter (print "summary") summaries;
    List.iteri (fun i -> List.iter (print (Printf.sprintf "heap %d runs" i))) runs;
    heaps |> List.iteri (fun i input ->
      let models = List.filter_map (fun s -> fitting input s.store) lazies in
      let admits s = List.exists (fun v -> holds v s.store.path) models in
      List.iter (print (Printf.sprintf "heap %d satisfies" i)) (List.filter admits summaries))
  with Too_large -> print_string "too large\n"
