(* SPDX-License-Identifier: Apache-2.0 *)
(** Concrete input heaps, and the paths that they satisfy. *)
From Heapsum Require Export Concrete Lazy Summary.

Section Inputs.
  Context (input : heap).
  Let h := initial (concrete input).

  (** The object at the end of an access path. *)
  Fixpoint object_at (l : location) : location :=
    match l with Input holder f _ => references h (object_at holder, f) | _ => l end.
  Definition target_at (l : location) (f : field) : location := references h (object_at l, f).
  Definition number_at (u : place) : Z := let o := object_at (fst u) in if is_allocated o then 0 else scalars input (o, snd u).
  Definition scalar_at (u : place) : Z := in_range (snd u) (number_at u).

  (** These locations are distinct objects, each of the class in its name. *)
  Definition embeds (present : location -> Prop) : Prop :=
    (forall a b, present a -> present b -> object_at a = object_at b -> a = b) /\
    forall a, present a -> class_of (object_at a) = class_of a.

  (** The valuation says of each field what the input has there. *)
  Definition describes (v : valuation) : Prop :=
    forall l f, object_at (pick v (l, f)) = target_at l f /\ symbol v (l, f) = scalar_at (l, f).

  (** Under v the input satisfies the path: the locations that exist are its objects, and φ holds. *)
  Definition satisfies_by (v : valuation) (s : summary_store) : Prop :=
    describes v /\ holds v (path s) = true /\ embeds (fun l => holds v (exists_under s l) = true).
  Definition satisfies (s : summary_state) : Prop := exists v, satisfies_by v (store s).

  (** Each reference is null or an input object of one of the field's classes. *)
  Definition well_typed : Prop :=
    forall l f, references input (l, f) = Null \/ exists c n, In c (classes_of f) /\ references input (l, f) = Given c n.

  Fixpoint route (l : location) : list location := l :: match l with Input holder _ _ => route holder | _ => [] end.

  (** The access path begins at the receiver, or at the arguments and static fields. *)
  Fixpoint is_rooted (p : program) (l : location) : Prop :=
    match l with Input holder _ _ => is_rooted p holder | _ => l = this_of p \/ l = Roots end.

  (** A rooted access path that does not reach null and visits no object twice has at most k fields. *)
  Definition within (p : program) (k : limit) : Prop :=
    forall l, is_rooted p l -> NoDup (Null :: map object_at (route l)) -> allows k (chain l) = true.

  (** The valuation that makes the choices of a lazy path, and otherwise describes the input. *)
  Definition valuation_of (s : lazy_store) : valuation :=
    Valuation (fun u => match find (fun c => if place_eq (fst c) u then true else false) (choices s) with
                        | Some c => snd c
                        | None => Input (fst u) (snd u) 0
                        end) number_at.
End Inputs.
