(* SPDX-License-Identifier: Apache-2.0 *)
(** Concrete input heaps, and the paths that they satisfy. *)
From Heapsum Require Export Concrete Lazy Summary.

Section Inputs.
  Context (input : heap).
  Let h := initial (concrete input).

  (** The object at the end of an access path. *)
  Fixpoint object_at (l : location) : location :=
    match l with Input holder f => references h (object_at holder, f) | _ => l end.
  Definition bit_at (u : place) : bool := booleans h (object_at (fst u), snd u).

  (** The valuation says of each field what the input has there. *)
  Definition describes (v : valuation) : Prop :=
    forall l f, object_at (pick v (l, f)) = object_at (Input l f) /\ bit v (l, f) = bit_at (l, f).

  (** Under v the input satisfies the path: the locations that exist are distinct objects, and φ holds. *)
  Definition satisfies_by (v : valuation) (s : summary_store) : Prop :=
    describes v /\ holds v (path s) = true /\
    forall a b, holds v (exists_under s a) = true -> holds v (exists_under s b) = true -> object_at a = object_at b -> a = b.
  Definition satisfies (s : summary_state) : Prop := exists v, satisfies_by v (store s).

  (** Each reference is null or an input object of the field's class. *)
  Definition well_typed : Prop :=
    forall l f, references input (l, f) = Null \/ exists c n, field_class f = Some c /\ references input (l, f) = Given c n.

  Fixpoint route (l : location) : list location := l :: match l with Input holder _ => route holder | _ => [] end.

  (** An access path that does not reach null and visits no object twice has at most k fields. *)
  Definition within (k : nat) : Prop := forall l, NoDup (Null :: map object_at (route l)) -> chain l <= k.

  (** The valuation that makes the choices of a lazy path, and otherwise describes the input. *)
  Definition valuation_of (s : lazy_store) : valuation :=
    Valuation (fun u => match find (fun c => if place_eq (fst c) u then true else false) (choices s) with
                        | Some c => snd c
                        | None => Input (fst u) (snd u)
                        end) bit_at.
End Inputs.
