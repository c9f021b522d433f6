(* SPDX-License-Identifier: Apache-2.0 *)
(** Guards, valuations, and the specification of a solver. *)
From Heapsum Require Export Syntax.

Inductive formula (A : Type) :=
| Yes | No | Atom (a : A) | Not (f : formula A) | And (f g : formula A) | Or (f g : formula A).
Arguments Yes {A}. Arguments No {A}. Arguments Atom {A}. Arguments Not {A}. Arguments And {A}. Arguments Or {A}.

Section Connectives.
  Context {A : Type}.
  Implicit Types f g : formula A.

  Fixpoint eval (truth : A -> bool) f : bool :=
    match f with
    | Yes => true
    | No => false
    | Atom a => truth a
    | Not f => negb (eval truth f)
    | And f g => eval truth f && eval truth g
    | Or f g => eval truth f || eval truth g
    end.

  (** These constructors fold constants. *)
  Definition truth_value (b : bool) : formula A := if b then Yes else No.
  Definition neg f := match f with Yes => No | No => Yes | _ => Not f end.
  Definition both f g := match f, g with No, _ | _, No => No | Yes, _ => g | _, Yes => f | _, _ => And f g end.
  Definition either f g := match f, g with Yes, _ | _, Yes => Yes | No, _ => g | _, No => f | _, _ => Or f g end.
  Definition implies f g := either (neg f) g.
  Definition if_then_else c f g := either (both c f) (both (neg c) g).
  Definition equivalent f g := if_then_else f g (neg g).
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
  end.

(** [Picks u l] is "rf picks l" (D2), where rf is the initial content of u. [Symbol u] is that of a bool field. *)
Inductive atom := Picks (u : place) (l : location) | Symbol (u : place).
Definition guard := formula atom.
Definition picks u l : guard := Atom (Picks u l).

Record valuation := Valuation { pick : place -> location; bit : place -> bool }.

Definition atom_holds (v : valuation) (a : atom) : bool :=
  match a with Picks u l => same_location (pick v u) l | Symbol u => bit v u end.
Definition holds (v : valuation) (g : guard) : bool := eval (atom_holds v) g.

(** The rules take satisfiability as a parameter. The theorems require this of it. *)
Definition decides (sat : guard -> bool) : Prop := forall g, sat g = true <-> exists v, holds v g = true.
