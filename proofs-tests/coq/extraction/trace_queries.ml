(* SPDX-License-Identifier: Apache-2.0 *)
(* The solver of the deferred rules: [is_model] and [meets] of Trace.v in SMT-LIB. Each field of the input is a function. *)
open Rules
module G = Guard_queries

let sort = Smt.say "(declare-sort Object 0)\n"; "Object"
let byte = "(_ BitVec 8)"
let small n = Printf.sprintf "#x%02x" (Case.int_of n)
let attribute range = let f = Smt.declare sort range in fun o -> Smt.apply f [o]
let class_number = attribute byte
let depth_number = attribute byte
let is_input = attribute "Bool"

(* The objects that the rules name are constants: null, this, the roots, and the allocated objects. *)
let constants = Hashtbl.create 16
let locations = Hashtbl.create 16
let constant l = Smt.cached constants l (fun () -> let o = Smt.declare "" sort in Hashtbl.add locations o l; o)

(* A reference is a decision tree. Each leaf is a constant, or the content of a field of the input, which is null or an input object. *)
let choices = Hashtbl.create 16
let choice c a b = let o = Smt.choice c a b in if o <> a && o <> b then Hashtbl.replace choices o (c, a, b); o
let rec by_leaves test o =
  Work.spend ();
  match Hashtbl.find_opt choices o with
  | Some (c, a, b) -> Smt.choice c (by_leaves test a) (by_leaves test b)
  | None -> test o (Hashtbl.find_opt locations o)

let same a b =
  if a = b then "true" else
  a |> by_leaves (fun a l -> b |> by_leaves (fun b m ->
    match l, m with
    | Some l, Some m -> string_of_bool (l = m)
    | Some (Allocated _ | Roots), None | None, Some (Allocated _ | Roots) -> "false"
    | _ -> Smt.equal a b))
let allocated = by_leaves (fun _ l -> string_of_bool (Option.fold l ~none:false ~some:is_allocated))
let null_or_instance t o =
  Smt.some [if t.admits_null then same o (constant Null) else "false";
            Smt.all [is_input o; Smt.some (List.map (fun c -> Smt.equal (class_number o) (small c)) t.admitted_classes)]]
let passes t = by_leaves (fun o -> function Some l -> string_of_bool (admits t l) | None -> null_or_instance t o)

let functions = Hashtbl.create 16
let input_field f o range = Smt.apply (Smt.cached functions f (fun () -> Smt.declare sort range)) [o]

(* A base, and the condition under which it is accessed. *)
type access = { condition : string; base : string }
let hits o access = Smt.all [access.condition; same o access.base]

(* The encoding of a trace. Its lists have the newest entry first. *)
type encoded = {
  context : Smt.context;
  reference_log : (field * (access * string)) list;
  scalar_log : (field * (access * G.scalar)) list;
  loaded : string list;
  accessed : (field * access) list;
}

let of_field f entries = List.filter_map (fun (g, x) -> if compare g f = 0 then Some x else None) entries
let after_writes select log f o n original =
  let visible = List.filteri (fun i _ -> i < Case.int_of n) (List.rev (of_field f log)) in
  List.fold_left (fun older (access, v) -> select (hits o access) v older) original visible

let rec term e = function
  | Known l -> constant l
  | Load (f, base, n) ->
      let o = term e base in
      after_writes choice e.reference_log f o n (choice (allocated o) (constant Null) (input_field f o sort))
  | Choice (c, a, b) -> (match G.truth (test e) c with "true" -> term e a | "false" -> term e b | c -> choice c (term e a) (term e b))

and test e = function
  | Same (a, b) -> G.Truth (same (term e a) (term e b))
  | Passes (r, t) -> G.Truth (passes t (term e r))
  | Content (f, base, n) ->
      let o = term e base in
      after_writes G.select e.scalar_log f o n (G.select (allocated o) (G.Truth "false") (G.of_field f (input_field f o)))

let start p =
  let this = constant (this_of p) in
  let facts = [Smt.negation (is_input (constant Null)); is_input this; Smt.equal (class_number this) (small p.entry_class);
               Smt.equal (depth_number this) (small O); Smt.equal (depth_number (constant Roots)) (small O)] in
  { context = Smt.assume Smt.empty (Smt.all facts); reference_log = []; scalar_log = []; loaded = [constant Null; this]; accessed = [] }

let has_room limits o = match limits.bound_k with Limit k -> Smt.apply "bvult" [depth_number o; small k] | Unlimited -> "true"

let add limits e = function
  | Literal c -> { e with context = Smt.assume e.context (G.truth (test e) c) }
  | Stored (c, f, base, v) ->
      let access = { condition = G.truth (test e) c; base = term e base } in
      (match v with
       | Scalar v -> { e with scalar_log = (f, (access, G.scalar (test e) v)) :: e.scalar_log }
       | Ref r -> { e with reference_log = (f, (access, term e r)) :: e.reference_log; accessed = (f, access) :: e.accessed })
  | Loaded (f, base, n) ->
      let o = term e base and r = term e (Load (f, base, n)) in
      let access = { condition = "true"; base = o } in
      if List.mem r e.loaded && List.mem access (of_field f e.accessed) then e else
      let typed = null_or_instance { admits_null = true; admitted_classes = classes_of f } (input_field f o sort) in
      let deeper = Smt.equal (depth_number r) (Smt.apply "bvadd" [depth_number o; small (S O)]) in
      let bounded = Smt.some (Smt.all [has_room limits o; deeper] :: allocated r :: List.map (same r) e.loaded) in
      { e with context = Smt.assume e.context (Smt.all [typed; bounded]); loaded = r :: e.loaded; accessed = (f, access) :: e.accessed }

let goal limits e = function
  | Holds c -> G.truth (test e) c
  | Edge (base, f) ->
      let o = term e base in
      let touched = Smt.some (allocated o :: List.map (hits o) (of_field f e.accessed)) in
      Smt.all [string_of_bool (has_classes f); Smt.negation (has_room limits o); Smt.negation touched]

let may p limits =
  (* The search is depth-first, so it is enough to remember one trace of each length. *)
  let latest = Hashtbl.create 64 in
  let rec encode length t =
    match Hashtbl.find_opt latest length, t with
    | Some (known, e), _ when known == t -> e
    | _, [] -> start p
    | _, event :: older -> let e = add limits (encode (length - 1) older) event in Hashtbl.replace latest length (t, e); e in
  fun t g ->
    let e = encode (List.length t) t in
    let wanted = goal limits e g in
    (* The trace has a model, by deferred_paths_are_satisfiable. *)
    Smt.Facts.mem wanted e.context.implied || Smt.may_hold e.context wanted
