(* SPDX-License-Identifier: Apache-2.0 *)
(** Javalite after name resolution, and the locations of its heaps.

    Names are resolved as in include/heapsum/syntax/ast.hpp: a variable is a slot (0 is [this]), a field carries its
    declared type, a reference type is the list of its concrete classes, and a call carries its dispatch table. *)
From Coq Require Export BinNat BinInt List Arith Bool.
Export ListNotations.

Definition class := nat.
Definition slot := nat.
Definition method := nat.

(** A scalar is a number, or a boolean as 0 or 1. Its type ranges from -[below] to [above]. *)
Inductive type := Classes (cs : list class) | Range (below above : N).
Definition bool_type := Range 0 1.

Record field := Field { field_number : nat; field_type : type }.
Definition field_class (f : field) : option (list class) := match field_type f with Classes cs => Some cs | Range _ _ => None end.
Definition classes_of (f : field) : list class := match field_class f with Some cs => cs | None => [] end.
Definition has_classes (f : field) : bool := match classes_of f with [] => false | _ => true end.
Definition least (f : field) : Z := match field_type f with Range below _ => - Z.of_N below | Classes _ => 0 end.
Definition greatest (f : field) : Z := match field_type f with Range _ above => Z.of_N above | Classes _ => 0 end.
(** An input outside the type of its field counts as 0. *)
Definition in_range (f : field) (a : Z) : Z := (if (least f <=? a) && (a <=? greatest f) then a else 0)%Z.

(** A theory gives the operations on numbers their meaning. The theorems hold for every theory; Integers.v has Javalite's. *)
Inductive operation :=
| Plus | Minus | Times | Quotient | Remainder | BitAnd | BitOr | BitXor | ShiftLeft | ShiftRight | ShiftUnsigned
| Distance | Below | AtMost.
Definition theory := operation -> Z -> Z -> Z.
Definition divides (o : operation) : bool := match o with Quotient | Remainder => true | _ => false end.

(** The function symbols of symbolic scalars. *)
Inductive operator := SameScalar | InTheory (t : theory) (o : operation).
Definition meaning (op : operator) (a b : Z) : Z := match op with SameScalar => Z.b2z (a =? b)%Z | InTheory t o => t o a b end.

(** An array is an object whose fields are its length and its elements. [longest] is --max-array-length. *)
Record array := Array { array_class : class; element_type : type; longest : nat }.
Definition length_field (a : array) : field := Field 0 (Range 0 (N.of_nat (longest a))).
Definition element (a : array) (j : nat) : field := Field (1 + j) (element_type a).

Inductive unary := LogicalNot | Negate | Complement | Absolute | NewArray (a : array).
Inductive order := Less | LessEqual | Greater | GreaterEqual.
Inductive binary :=
| Equals | Arithmetic (o : operation) | Compare (o : order)
| ReadElement (a : array) (* of an array and an index *)
| WriteElement (a : array) (x : slot). (* of an index and a value *)
Inductive jump := Break | Continue.

(** No class overrides a [Direct] method. A dispatch table has each implementation with the classes that run it. *)
Inductive callee := Static (m : method) | Direct (m : method) | Virtual (table : list (method * list class)).

Inductive expr :=
| Var (x : slot)
| NullLiteral
| ScalarLiteral (a : Z)
| New (c : class)
| ReadField (e : expr) (f : field)
| ReadStatic (f : field)
| WriteField (x : option slot) (f : field) (e : expr) (* [None]: the field is static *)
| Assign (x : slot) (e : expr)
| Unary (op : unary) (e : expr)
| Binary (op : binary) (e0 e1 : expr)
| If (e0 e1 e2 : expr)
| AndAlso (e0 e1 : expr)
| OrElse (e0 e1 : expr)
| While (e0 e1 : expr)
| Assert (e : expr)
| Assume (e : expr)
| InstanceOf (e : expr) (cs : list class)
| Cast (e : expr) (cs : list class)
| LetIn (x : slot) (e0 e1 : expr)
| Invoke (e : expr) (m : callee) (arguments : list expr) (* the receiver of a static call is null *)
| Begin (es : list expr)
| Argument (f : field) (* an argument of the entry method; only the initial state has this form *)
| Jump (j : jump)
| Throw (e : expr)
| Try (e : expr) (handlers : list (list class * slot * expr)) (finally : option expr).

Definition BoolLiteral (b : bool) := ScalarLiteral (Z.b2z b).

(** [Cut] is a bound. [Excluded] is a false assumption. [Stuck] is a type error or an unbound name. *)
Inductive failure :=
| NullDereference | DivisionByZero | ClassCast | NegativeSize | OutOfBounds (* run-time errors, which a handler may catch *)
| AssertionFailure | Uncaught (c : class) | Excluded | Cut | Stuck.

(** The class of a run-time error may have fields for the wrong index or size, and for the length of the array. *)
Inductive detail := BadOperand | BadLength.
Record exceptions := Exceptions {
  throwables : list class; (* the concrete classes of Throwable *)
  error_class : failure -> class;
  details : failure -> list (field * detail)
}.
Definition no_exceptions := Exceptions [] (fun _ => 0) (fun _ => []).

Record program := Program {
  bodies : list expr; (* by method *)
  entry : method;
  entry_class : class; (* of a static entry method: a class that no type has *)
  parameters : list field; (* of the entry method, as fields of the location [Roots] *)
  numbers : theory;
  errors : exceptions
}.

(** The options --k and --unwind. [Unlimited] is --k none. *)
Inductive limit := Limit (k : nat) | Unlimited.
Coercion Limit : nat >-> limit.
Record bounds := Bounds { bound_k : limit; unwind : nat }.
Definition allows (k : limit) (depth : nat) : bool := match k with Limit k => depth <=? k | Unlimited => true end.

(** A symbolic input object is named by the access path that discovers it, and by its class. *)
Inductive location :=
| Null
| Uninitialised
| Roots (* holds the arguments of the entry method, and the static fields *)
| Allocated (c : class) (n : nat)
| Given (c : class) (n : nat) (* an object of a concrete input; [this] has number 0 *)
| Input (holder : location) (f : field) (c : class).

Definition this_of (p : program) := Given (entry_class p) 0.

(** A field of a location. Its initial content is a symbolic value. *)
Definition place := (location * field)%type.

Fixpoint chain (l : location) : nat := match l with Input holder _ _ => S (chain holder) | _ => 0 end.

Definition class_of (l : location) : option class := match l with Allocated c _ | Given c _ | Input _ _ c => Some c | _ => None end.
Definition is_instance (l : location) (cs : list class) : bool := match class_of l with Some c => existsb (Nat.eqb c) cs | None => false end.

(** These locations exist on every input. *)
Definition is_fixed (l : location) : bool :=
  match l with Null | Roots | Allocated _ _ => true | _ => false end.

Definition is_allocated (l : location) : bool := match l with Allocated _ _ => true | _ => false end.

Definition type_eq (a b : type) : {a = b} + {a <> b}.
Proof. decide equality; try apply N.eq_dec; apply list_eq_dec, Nat.eq_dec. Defined.
Definition field_eq (a b : field) : {a = b} + {a <> b}.
Proof. decide equality; [apply type_eq | apply Nat.eq_dec]. Defined.
Definition location_eq (a b : location) : {a = b} + {a <> b}.
Proof. decide equality; try apply Nat.eq_dec; apply field_eq. Defined.
Definition place_eq (a b : place) : {a = b} + {a <> b}.
Proof. decide equality; [apply field_eq | apply location_eq]. Defined.

Definition same_location (a b : location) : bool := if location_eq a b then true else false.

(** A field of this type may hold the input object. *)
Definition has_type (f : field) (l : location) : bool := negb (is_fixed l) && is_instance l (classes_of f).

(** The objects that initialising l.f may discover: one for each class, if the bound k admits them. *)
Definition has_room (limits : bounds) (l : location) : bool := allows (bound_k limits) (1 + chain l).
Definition new_objects limits (l : location) (f : field) := if has_room limits l then map (Input l f) (classes_of f) else [].

Definition put {A} (m : place -> A) (u : place) (v : A) : place -> A := fun w => if place_eq w u then v else m w.
