(* SPDX-License-Identifier: Apache-2.0 *)
(** A decision procedure for guards: it splits on one variable after the other.
    It tries every value of a scalar, so it is right in every theory, but of no practical use for an int. *)
From Heapsum Require Export Formula.

Definition atom_eq (a b : atom) : {a = b} + {a <> b}.
Proof. decide equality; try apply place_eq; apply location_eq. Defined.

(** Adds the keys of the atoms of g to [found], each once. *)
Fixpoint collect {K} (eq : forall a b : K, {a = b} + {a <> b}) (key : atom -> option K) (g : guard) (found : list K) :=
  match g with
  | Yes | No | Constant _ => found
  | Atom a => match key a with Some k => if in_dec eq k found then found else k :: found | None => found end
  | Not f => collect eq key f found
  | And f g | Or f g | Apply _ f g => collect eq key g (collect eq key f found)
  | Select c f g => collect eq key g (collect eq key f (collect eq key c found))
  end.

(** One atom stands for all atoms of a variable. *)
Definition variable (a : atom) : atom := match a with Picks u _ => Picks u Null | Symbol _ => a end.

Definition target_of (u : place) (a : atom) : option location :=
  match a with Picks w l => if place_eq w u then Some l else None | Symbol _ => None end.

(** A location that is not in the list. *)
Definition another (ls : list location) : location :=
  Allocated 0 (S (list_max (map (fun l => match l with Allocated _ n => n | _ => 0 end) ls))).

Definition set_pick u l : guard -> guard :=
  substitute (fun a => match target_of u a with Some t => truth_value (same_location l t) | None => Atom a end).
Definition set_symbol u b : guard -> guard :=
  substitute (fun a => if atom_eq a (Symbol u) then numeral (in_range (snd u) b) else Atom a).

Definition values_of (f : field) : list Z := map (fun i => least f + Z.of_nat i)%Z (seq 0 (Z.to_nat (greatest f - least f + 1))).

Definition cases (x : atom) (g : guard) : list (guard -> guard) :=
  match x with
  | Symbol u => map (set_symbol u) (values_of (snd u))
  | Picks u _ => let ls := collect location_eq (target_of u) g [] in map (set_pick u) (ls ++ [another ls])
  end.

Fixpoint search (variables : list atom) (g : guard) : bool :=
  match g, variables with
  | Yes, _ => true
  | No, _ => false
  | _, [] => holds (Valuation (fun _ => Null) (fun _ => 0%Z)) g
  | _, x :: rest => existsb (fun set => search rest (set g)) (cases x g)
  end.

Definition solve (g : guard) : bool := search (rev (collect atom_eq (fun a => Some (variable a)) g [])) g.
