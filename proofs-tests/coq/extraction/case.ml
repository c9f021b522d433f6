(* SPDX-License-Identifier: Apache-2.0 *)
(* Reads a case from the standard input; ../model_text.hpp describes the format. *)
open Rules

let rec nat_of n = if n = 0 then O else S (nat_of (n - 1))
let rec int_of = function O -> 0 | S n -> 1 + int_of n
let rec positive_of n = if n = 1 then XH else if n land 1 = 0 then XO (positive_of (n / 2)) else XI (positive_of (n / 2))
let rec int_of_positive = function XH -> 1 | XO p -> 2 * int_of_positive p | XI p -> 2 * int_of_positive p + 1
let z_of n = if n = 0 then Z0 else if n > 0 then Zpos (positive_of n) else Zneg (positive_of (-n))
let int_of_z = function Z0 -> 0 | Zpos p -> int_of_positive p | Zneg p -> - int_of_positive p

let word () = Scanf.scanf " %s" Fun.id
let unknown word = failwith ("unknown word: " ^ word)
let int () = int_of_string (word ())
let nat () = nat_of (int ())
let scalar () = z_of (int ())
let rec times n read = if n = 0 then [] else let x = read () in x :: times (n - 1) read
let list read = times (int ()) read

(* The fields that the case mentions, by number. *)
let known_fields = ref []

let known_field f =
  if not (List.mem f !known_fields) then known_fields := List.merge compare [f] !known_fields;
  List.find ((=) f) !known_fields

let type_ () =
  match word () with
  | "bool" -> bool_type
  | "int" -> int_type
  | "length" -> Range (N0, N.of_nat (nat ()))
  | "classes" -> Classes (list nat)
  | w -> unknown w

let field () = let field_number = nat () in known_field { field_number; field_type = type_ () }

let array () =
  let array_class = nat () in
  let element_type = type_ () in
  let a = { array_class; element_type; longest = nat () } in
  List.iter (fun f -> ignore (known_field f)) (length_field a :: List.init (int_of a.longest) (fun j -> element a (nat_of j)));
  a

let unary () =
  match word () with
  | "not" -> LogicalNot | "-" -> Negate | "~" -> Complement | "abs" -> Absolute | "new" -> NewArray (array ())
  | w -> unknown w

let binary () =
  match word () with
  | "=" -> Equals
  | "<" -> Compare Less | "<=" -> Compare LessEqual | ">" -> Compare Greater | ">=" -> Compare GreaterEqual
  | "+" -> Arithmetic Plus | "-" -> Arithmetic Minus | "*" -> Arithmetic Times | "/" -> Arithmetic Quotient | "%" -> Arithmetic Remainder
  | "&" -> Arithmetic BitAnd | "|" -> Arithmetic BitOr | "^" -> Arithmetic BitXor
  | "<<" -> Arithmetic ShiftLeft | ">>" -> Arithmetic ShiftRight | ">>>" -> Arithmetic ShiftUnsigned
  | "read" -> ReadElement (array ())
  | "write" -> let a = array () in WriteElement (a, nat ())
  | w -> unknown w

let callee () =
  match word () with
  | "static" -> Static (nat ())
  | "direct" -> Direct (nat ())
  | "virtual" -> Virtual (list (fun () -> let m = nat () in (m, list nat)))
  | w -> unknown w

let rec expr () =
  match word () with
  | "var" -> Var (nat ())
  | "null" -> NullLiteral
  | "scalar" -> ScalarLiteral (scalar ())
  | "new" -> New (nat ())
  | "read" -> let e = expr () in ReadField (e, field ())
  | "read-static" -> ReadStatic (field ())
  | "write" -> let x = nat () in let f = field () in WriteField (Some x, f, expr ())
  | "write-static" -> let f = field () in WriteField (None, f, expr ())
  | "assign" -> let x = nat () in Assign (x, expr ())
  | "unary" -> let op = unary () in Unary (op, expr ())
  | "binary" -> let op = binary () in let a = expr () in Binary (op, a, expr ())
  | "if" -> let a = expr () in let b = expr () in If (a, b, expr ())
  | "and" -> let a = expr () in AndAlso (a, expr ())
  | "or" -> let a = expr () in OrElse (a, expr ())
  | "while" -> let a = expr () in While (a, expr ())
  | "assert" -> Assert (expr ())
  | "assume" -> Assume (expr ())
  | "instanceof" -> let e = expr () in InstanceOf (e, list nat)
  | "cast" -> let e = expr () in Cast (e, list nat)
  | "let" -> let x = nat () in let a = expr () in LetIn (x, a, expr ())
  | "invoke" -> let e = expr () in let m = callee () in Invoke (e, m, list expr)
  | "begin" -> Begin (list expr)
  | "break" -> Jump Break
  | "continue" -> Jump Continue
  | "throw" -> Throw (expr ())
  | "try" ->
      let e = expr () in
      let handlers = list (fun () -> let cs = list nat in let x = nat () in ((cs, x), expr ())) in
      Try (e, handlers, List.nth_opt (list expr) 0)
  | w -> unknown w

let bounds () = let bound_k = match word () with "none" -> Unlimited | k -> Limit (nat_of (int_of_string k)) in { bound_k; unwind = nat () }

let exceptions () =
  let detail () = let f = field () in (f, match word () with "operand" -> BadOperand | "length" -> BadLength | w -> unknown w) in
  let error why = let c = nat () in (why, (c, list detail)) in
  match list nat with
  | [] -> no_exceptions
  | throwables ->
      let errors = List.fold_left (fun all why -> error why :: all) [] [NullDereference; DivisionByZero; ClassCast; NegativeSize; OutOfBounds] in
      { throwables; error_class = (fun why -> fst (List.assoc why errors)); details = (fun why -> snd (List.assoc why errors)) }

let program () =
  let bodies = list expr in
  let entry = nat () in
  let entry_class = nat () in
  let parameters = list field in
  { bodies; entry; entry_class; parameters; numbers = int32; errors = exceptions () }

let location () = match word () with "roots" -> Roots | c -> Given (nat_of (int_of_string c), nat ())

(* The objects of an input, in the order of the engine, and its fields. *)
let heap () =
  let contents read default =
    let cells = list (fun () -> let l = location () in let f = field () in ((l, f), read ())) in
    fun u -> Work.spend (); Option.value (List.assoc_opt u cells) ~default in
  let objects = list location in
  let references = contents location Null in
  objects, { references; scalars = contents scalar Z0 }
