(* SPDX-License-Identifier: Apache-2.0 *)
(** Lazy initialisation: semantics/policies/lazy/. A reference is one location; a scalar is a formula over symbols. *)
From Heapsum Require Export Formula Machine.

Record lazy_store := LazyStore {
  fields : place -> option location; (* [None]: uninitialised *)
  terms : place -> formula place;
  discovered : list location; (* the input objects *)
  choices : list (place * location); (* φ: its conjuncts "rf picks l" *)
  condition : formula place (* φ: its conjuncts on scalars *)
}.
Definition lazy_value := value location (formula place).
Definition lazy_state := state location (formula place) lazy_store.

Definition lazy_holds (v : valuation) (s : lazy_store) : Prop :=
  eval (symbol v) (condition s) = true /\ forall u l, In (u, l) (choices s) -> pick v u = l.

Section Lazy.
  Context (sat : guard -> bool) (p : program) (limits : bounds).

  (** R[u ↦ l] and φ ∧ rf picks l, with the objects that this discovers. *)
  Definition choose (s : lazy_store) (u : place) (l : location) (new : list location) : lazy_store * location :=
    (LazyStore (put (fields s) u (Some l)) (terms s) (discovered s ++ new) ((u, l) :: choices s) (condition s), l).

  Definition lazy_initialise_null s l f := [choose s (l, f) Null []].
  Definition lazy_initialise_alias s l f := map (fun la => choose s (l, f) la []) (filter (has_type f) (discovered s)).
  Definition lazy_initialise_new s l f := map (fun lf => choose s (l, f) lf [lf]) (new_objects limits l f).
  Definition lazy_initialise s l f := lazy_initialise_null s l f ++ lazy_initialise_alias s l f ++ lazy_initialise_new s l f.

  Definition lazy_read (s : lazy_store) (l : location) (f : field) : list (lazy_store * lazy_value) :=
    match field_class f, fields s (l, f) with
    | None, _ => [(s, Scalar (terms s (l, f)))]
    | Some _, Some t => [(s, Ref t)]
    | Some _, None => map (fun side => (fst side, Ref (snd side))) (lazy_initialise s l f)
    end.

  (** The card concrete/write, on this store. *)
  Definition lazy_write (s : lazy_store) (l : location) (f : field) (v : lazy_value) : lazy_store :=
    match v with
    | Ref t => LazyStore (put (fields s) (l, f) (Some t)) (terms s) (discovered s) (choices s) (condition s)
    | Scalar b => LazyStore (fields s) (put (terms s) (l, f) b) (discovered s) (choices s) (condition s)
    end.

  Definition sat_symbols (f : formula place) : bool := sat (substitute (fun u => Atom (Symbol u)) f).
  Definition with_condition s c := LazyStore (fields s) (terms s) (discovered s) (choices s) c.
  Definition lazy_decide s b := map (fun side => (with_condition s (fst side), snd side)) (sides sat_symbols (condition s) b).

  (** A reference is one location, so a condition on references forks (certain/choose-element). One on scalars does not. *)
  Definition lazy_select s b (l0 l1 : location) := map (fun side : _ * bool => (fst side, if snd side then l0 else l1)) (lazy_decide s b).
  Definition lazy_write_if s b l f (v : lazy_value) : list lazy_store :=
    match v with
    | Ref _ => map (fun side : _ * bool => if snd side then lazy_write (fst side) l f v else fst side) (lazy_decide s b)
    | Scalar x => [lazy_write s l f (Scalar (if_then_else b x (terms s (l, f))))]
    end.

  Definition lazy : policy location (formula place) lazy_store := {|
    certain l := l;
    constant := numeral;
    same_reference a b := truth_value (same_location a b);
    operate := applied;
    passes l t := truth_value (admits t l);
    initial := LazyStore (fun u => if is_allocated (fst u) then Some Null else None)
                         (fun u => if is_allocated (fst u) then No else Atom u) [this_of p] [] Yes;
    decide := lazy_decide;
    read := lazy_read;
    write := lazy_write;
    select := if_then_else;
    select_reference := lazy_select;
    write_if := lazy_write_if
  |}.
End Lazy.
