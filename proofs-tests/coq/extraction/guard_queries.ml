(* SPDX-License-Identifier: Apache-2.0 *)
(* The solver of the lazy and listed rules ([decides] in Formula.v), for well-typed programs in the theory int32. *)
open Rules

let word = "(_ BitVec 32)"
let literal n = Printf.sprintf "#x%08x" (n land 0xffff_ffff)

type scalar = Truth of string | Word of string
let as_word = function Word a -> a | Truth c -> Smt.choice c (literal 1) (literal 0)
let as_truth = function Truth c -> c | Word a -> Smt.equal a (literal 1)
(* The types are bool, int and the lengths of arrays. A length outside its range counts as 0, as in [in_range]. *)
let of_field f make =
  if f.field_type = bool_type then Truth (make "Bool")
  else if f.field_type = int_type then Word (make word)
  else let n = make word in Word (Smt.choice (Smt.apply "bvule" [n; literal (Case.int_of_z (greatest f))]) n (literal 0))
let select c a b =
  match a, b with Truth a, Truth b -> Truth (Smt.choice c a b) | _ -> Word (Smt.choice c (as_word a) (as_word b))

let operation o a b =
  let plain f = Word (Smt.apply f [a; b]) in
  let shift f = Word (Smt.apply f [a; Smt.apply "bvand" [b; literal 31]]) in
  match o with
  | Plus -> plain "bvadd" | Minus -> plain "bvsub" | Times -> plain "bvmul" | Quotient -> plain "bvsdiv" | Remainder -> plain "bvsrem"
  | BitAnd -> plain "bvand" | BitOr -> plain "bvor" | BitXor -> plain "bvxor"
  | ShiftLeft -> shift "bvshl" | ShiftRight -> shift "bvashr" | ShiftUnsigned -> shift "bvlshr"
  | Distance -> select (Smt.apply "bvslt" [a; b]) (Word (Smt.apply "bvsub" [b; a])) (plain "bvsub")
  | Below -> Truth (Smt.apply "bvslt" [a; b])
  | AtMost -> Truth (Smt.apply "bvsle" [a; b])

let rec scalar atom f =
  Work.spend ();
  match f with
  | Yes -> Truth "true"
  | No -> Truth "false"
  | Atom a -> atom a
  | Not f -> Truth (Smt.negation (truth atom f))
  | And (f, g) -> Truth (Smt.all [truth atom f; truth atom g])
  | Or (f, g) -> Truth (Smt.some [truth atom f; truth atom g])
  | Constant a -> Word (literal (Case.int_of_z a))
  | Select (c, f, g) -> select (truth atom c) (scalar atom f) (scalar atom g)
  | Apply (op, f, g) ->
      match op, scalar atom f, scalar atom g with
      | SameScalar, Truth a, Truth b -> Truth (Smt.equal a b)
      | InTheory (_, BitAnd), Truth a, Truth b -> Truth (Smt.all [a; b])
      | SameScalar, a, b -> Truth (Smt.equal (as_word a) (as_word b))
      | InTheory (_, o), a, b -> operation o (as_word a) (as_word b)
and truth atom f = as_truth (scalar atom f)

let variables = Hashtbl.create 64
let targets = Hashtbl.create 64
let variable u sort = Smt.cached variables u (fun () -> Smt.declare "" sort)
let atom = function
  | Symbol u -> of_field (snd u) (variable u)
  | Picks (u, l) ->
      let target = Smt.cached targets l (fun () -> Printf.sprintf "#x%03x" (Hashtbl.length targets)) in
      Truth (Smt.equal (variable u "(_ BitVec 12)") target)

(* A path grows on the right, so successive queries share their left operands. *)
let contexts = Hashtbl.create 64
let rec conjuncts = function And (f, _) -> 1 + conjuncts f | _ -> 1
let rec context g =
  match Hashtbl.find_opt contexts (conjuncts g) with
  | Some (known, c) when known == g -> c
  | _ ->
      let c = match g with And (f, h) -> Smt.assume (context f) (truth atom h) | _ -> Smt.assume Smt.empty (truth atom g) in
      Hashtbl.replace contexts (conjuncts g) (g, c);
      c

let by_z3 = function And (f, g) -> Smt.may_hold (context f) (truth atom g) | g -> Smt.may_hold Smt.empty (truth atom g)

let rec weigh f =
  Work.spend ();
  match f with
  | Yes | No | Constant _ | Atom _ -> ()
  | Not f -> weigh f
  | And (f, g) | Or (f, g) | Apply (_, f, g) -> weigh f; weigh g
  | Select (c, f, g) -> weigh c; weigh f; weigh g

(* The proved procedure answers unless an int is among the inputs. *)
let sat g = if List.exists (fun f -> f.field_type == int_type) !Case.known_fields then by_z3 g else (weigh g; solve g)
