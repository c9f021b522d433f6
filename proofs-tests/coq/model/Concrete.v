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

Definition write_when (b : bool) (h : heap) l f v : heap := if b then concrete_write h l f v else h.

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
  write := concrete_write;
  select b x y := if Z.odd b then x else y;
  select_reference h b l0 l1 := [(h, if Z.odd b then l0 else l1)];
  write_if h b l f v := [write_when (Z.odd b) h l f v]
|}.
