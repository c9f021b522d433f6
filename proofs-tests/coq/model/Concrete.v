(* SPDX-License-Identifier: Apache-2.0 *)
(** The concrete policy: semantics/policies/concrete/. *)
From Heapsum Require Export Machine.

Record heap := Heap { references : place -> location; booleans : place -> bool }.

Definition concrete_read (h : heap) (l : location) (f : field) : value location bool :=
  match field_class f with Some _ => Ref (references h (l, f)) | None => Boolean (booleans h (l, f)) end.

Definition concrete_write (h : heap) (l : location) (f : field) (v : value location bool) : heap :=
  match v with
  | Ref t => Heap (put (references h) (l, f) t) (booleans h)
  | Boolean b => Heap (references h) (put (booleans h) (l, f) b)
  end.

Definition concrete (input : heap) : policy location bool heap := {|
  certain l := l;
  constant b := b;
  same_reference := same_location;
  same_boolean := eqb;
  initial := Heap (fun u => if is_allocated (fst u) then Null else references input u)
                  (fun u => if is_allocated (fst u) then false else booleans input u);
  decide h b := [(h, b)];
  read h l f := [(h, concrete_read h l f)];
  write := concrete_write
|}.
