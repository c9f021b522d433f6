(* SPDX-License-Identifier: Apache-2.0 *)
(** The concrete policy: semantics/policies/concrete/. *)
From Heapsum Require Export Machine.

Record heap := Heap { references : place -> location; scalars : place -> Z }.

Definition concrete_read (h : heap) (l : location) (f : field) : value location Z :=
  match field_class f with Some _ => Ref (references h (l, f)) | None => Scalar (scalars h (l, f)) end.

Definition concrete_write (h : heap) (l : location) (f : field) (v : value location Z) : heap :=
  match v with
  | Ref t => Heap (put (references h) (l, f) t) (scalars h)
  | Scalar b => Heap (references h) (put (scalars h) (l, f) b)
  end.

Definition concrete (input : heap) : policy location Z heap := {|
  certain l := l;
  constant b := b;
  same_reference a b := Z.b2z (same_location a b);
  operate := meaning;
  passes l t := Z.b2z (admits t l);
  initial := Heap (fun u => if is_allocated (fst u) then Null else references input u)
                  (fun u => in_range (snd u) (if is_allocated (fst u) then 0%Z else scalars input u));
  decide h b := [(h, Z.odd b)];
  read h l f := [(h, concrete_read h l f)];
  write := concrete_write
|}.
