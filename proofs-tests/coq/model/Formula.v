(* SPDX-License-Identifier: Apache-2.0 *)
(** Guards and symbolic scalars, valuations, and the specification of a solver. *)
From Heapsum Require Export Syntax.

Inductive formula (A : Type) :=
| Yes | No | Atom (a : A) | Not (f : formula A) | And (f g : formula A) | Or (f g : formula A)
| Constant (a : Z) | Apply (op : operator) (f g : formula A) | Select (c f g : formula A).
Arguments Yes {A}. Arguments No {A}. Arguments Atom {A}. Arguments Not {A}. Arguments And {A}. Arguments Or {A}.
Arguments Constant {A}. Arguments Apply {A}. Arguments Select {A}.

Section Value.
  Context {A : Type} (atoms : A -> Z).

  (** The value of a scalar. On 0 and 1, these polynomials are the connectives. *)
  Fixpoint compute (f : formula A) : Z :=
    match f with
    | Yes => 1
    | No => 0
    | Atom a => atoms a
    | Not f => 1 - compute f
    | And f g => compute f * compute g
    | Or f g => 1 - (1 - compute f) * (1 - compute g)
    | Constant a => a
    | Apply op f g => meaning op (compute f) (compute g)
    | Select c f g => if Z.odd (compute c) then compute f else compute g
    end.
End Value.

Section Connectives.
  Context {A : Type}.
  Implicit Types f g : formula A.

  (** The truth of a guard, which is the lowest bit of its value. *)
  Fixpoint eval (atoms : A -> Z) f : bool :=
    match f with
    | Yes => true
    | No => false
    | Not f => negb (eval atoms f)
    | And f g => eval atoms f && eval atoms g
    | Or f g => eval atoms f || eval atoms g
    | _ => Z.odd (compute atoms f)
    end.

  (** These constructors fold constants. *)
  Definition truth_value (b : bool) : formula A := if b then Yes else No.
  Definition neg f := match f with Yes => No | No => Yes | _ => Not f end.
  Definition both f g := match f, g with No, _ | _, No => No | Yes, _ => g | _, Yes => f | _, _ => And f g end.
  Definition either f g := match f, g with Yes, _ | _, Yes => Yes | No, _ => g | _, No => f | _, _ => Or f g end.
  Definition implies f g := either (neg f) g.
  Definition if_then_else c f g := match c with Yes => f | No => g | _ => Select c f g end.
  Definition numeral (a : Z) : formula A := match a with 0 => No | 1 => Yes | _ => Constant a end%Z.
  Definition known f : option Z := match f with No => Some 0 | Yes => Some 1 | Constant a => Some a | _ => None end%Z.
  Definition applied op f g := match known f, known g with Some a, Some b => numeral (meaning op a b) | _, _ => Apply op f g end.
  Definition any {X} (each : X -> formula A) (xs : list X) := fold_right (fun x => either (each x)) No xs.

  (** The sides of a decision that may hold, each with its path condition. A forced decision adds no conjunct. *)
  Definition sides (sat : formula A -> bool) (path b : formula A) : list (formula A * bool) :=
    match b with
    | Yes => [(path, true)]
    | No => [(path, false)]
    | _ => if sat (both path b)
           then if sat (both path (neg b)) then [(both path b, true); (both path (neg b), false)] else [(path, true)]
           else [(path, false)]
    end.
End Connectives.

Fixpoint substitute {A B} (by_atom : A -> formula B) (f : formula A) : formula B :=
  match f with
  | Yes => Yes
  | No => No
  | Atom a => by_atom a
  | Not f => neg (substitute by_atom f)
  | And f g => both (substitute by_atom f) (substitute by_atom g)
  | Or f g => either (substitute by_atom f) (substitute by_atom g)
  | Constant a => Constant a
  | Apply op f g => applied op (substitute by_atom f) (substitute by_atom g)
  | Select c f g => if_then_else (substitute by_atom c) (substitute by_atom f) (substitute by_atom g)
  end.

(** [Picks u l] is "rf picks l" (D2), where rf is the initial content of u. [Symbol u] is that of a scalar field. *)
Inductive atom := Picks (u : place) (l : location) | Symbol (u : place).
Definition guard := formula atom.
Definition picks u l : guard := Atom (Picks u l).

Record valuation := Valuation { pick : place -> location; number : place -> Z }.
Definition symbol (v : valuation) (u : place) : Z := in_range (snd u) (number v u).

Definition atom_value (v : valuation) (a : atom) : Z :=
  match a with Picks u l => Z.b2z (same_location (pick v u) l) | Symbol u => symbol v u end.
Definition value_under (v : valuation) (g : guard) : Z := compute (atom_value v) g.
Definition holds (v : valuation) (g : guard) : bool := eval (atom_value v) g.

(** The rules take satisfiability as a parameter. The theorems require this of it. *)
Definition decides (sat : guard -> bool) : Prop := forall g, sat g = true <-> exists v, holds v g = true.
