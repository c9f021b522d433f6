(* SPDX-License-Identifier: Apache-2.0 *)
(** Core Javalite after name resolution, and the locations of its heaps.

    Names are resolved as in include/heapsum/syntax/ast.hpp: a variable is a slot (0 is [this]), a call names its
    method, and a field carries its declared type. The core has no subclasses, so nothing is dispatched. *)
From Coq Require Export List Arith Bool.
Export ListNotations.

Definition class := nat.
Definition slot := nat.
Definition method := nat.

(** [field_class] is [None] for a field of type bool. *)
Record field := Field { field_number : nat; field_class : option class }.

Inductive expr :=
| Var (x : slot)
| NullLiteral
| BoolLiteral (b : bool)
| New (c : class)
| ReadField (e : expr) (f : field)
| WriteField (x : slot) (f : field) (e : expr)
| Assign (x : slot) (e : expr)
| Equal (e0 e1 : expr)
| If (e0 e1 e2 : expr)
| LetIn (x : slot) (e0 e1 : expr)
| Invoke (e : expr) (m : method) (arguments : list expr)
| Begin (es : list expr)
| Argument (f : field). (* an argument of the entry method; only the initial state has this form *)

Record program := Program {
  bodies : list expr; (* by method *)
  entry : method;
  entry_class : class;
  parameters : list field (* of the entry method, as fields of the location [Arguments] *)
}.

(** The options --k and --unwind. *)
Record bounds := Bounds { bound_k : nat; unwind : nat }.

(** A symbolic input object is named by the access path that discovers it. *)
Inductive location :=
| Null
| Uninitialised
| Arguments (* holds the arguments of the entry method *)
| Allocated (n : nat)
| Given (c : class) (n : nat) (* an object of a concrete input; [this] has number 0 *)
| Input (holder : location) (f : field).

Definition this_of (p : program) := Given (entry_class p) 0.

(** A field of a location. Its initial content is a symbolic value. *)
Definition place := (location * field)%type.

Fixpoint chain (l : location) : nat := match l with Input holder _ => S (chain holder) | _ => 0 end.

(** Only input objects have a class here, because only they are alias candidates. *)
Definition input_class (l : location) : option class :=
  match l with Given c _ => Some c | Input _ f => field_class f | _ => None end.

(** These locations exist on every input. *)
Definition is_fixed (l : location) : bool :=
  match l with Null | Arguments | Allocated _ => true | _ => false end.

Definition is_allocated (l : location) : bool := match l with Allocated _ => true | _ => false end.

Definition class_eq (a b : option class) : {a = b} + {a <> b}.
Proof. decide equality; apply Nat.eq_dec. Defined.
Definition field_eq (a b : field) : {a = b} + {a <> b}.
Proof. decide equality; [apply class_eq | apply Nat.eq_dec]. Defined.
Definition location_eq (a b : location) : {a = b} + {a <> b}.
Proof. decide equality; try apply Nat.eq_dec; apply field_eq. Defined.
Definition place_eq (a b : place) : {a = b} + {a <> b}.
Proof. decide equality; [apply field_eq | apply location_eq]. Defined.

Definition same_location (a b : location) : bool := if location_eq a b then true else false.

(** A field of this type may hold the input object. *)
Definition has_type (f : field) (l : location) : bool := if class_eq (input_class l) (field_class f) then true else false.

Definition put {A} (m : place -> A) (u : place) (v : A) : place -> A := fun w => if place_eq w u then v else m w.
