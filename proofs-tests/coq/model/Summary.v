(* SPDX-License-Identifier: Apache-2.0 *)
(** Heap summaries: semantics/policies/summary/ and semantics/functions/value_set.cpp. *)
From Heapsum Require Export Formula Machine.

(** L(r): a reference is a set of guarded locations. *)
Definition reference := list (guard * location).

Record summary_store := SummaryStore {
  cells : place -> reference; (* L(R(l, f)) *)
  contents : place -> guard; (* the scalar fields *)
  inputs : list location; (* the input objects, which may exclude each other *)
  exists_under : location -> guard; (* φa *)
  initialised : list place; (* the fields that have an rf *)
  path : guard (* φ *)
}.
Definition summary_value := value reference guard.
Definition summary_state := state reference guard summary_store.

Definition set_cell s u r := SummaryStore (put (cells s) u r) (contents s) (inputs s) (exists_under s) (initialised s) (path s).
Definition set_contents s u b := SummaryStore (cells s) (put (contents s) u b) (inputs s) (exists_under s) (initialised s) (path s).
Definition set_path s g := SummaryStore (cells s) (contents s) (inputs s) (exists_under s) (initialised s) g.
Definition add_initialised s u := SummaryStore (cells s) (contents s) (inputs s) (exists_under s) (u :: initialised s) (path s).

Definition only (l : location) : reference := [(Yes, l)].
Definition guard_of (r : reference) (l : location) : guard := any (fun c => if location_eq (snd c) l then fst c else No) r.
Definition without (l : location) (r : reference) : reference := filter (fun c => negb (same_location (snd c) l)) r.
(** 𝕊𝕋(L, r, g) *)
Definition strengthen (r : reference) (g : guard) : reference := map (fun c => (both g (fst c), snd c)) r.
(** One cell for each location. *)
Definition joined (r : reference) : reference := map (fun l => (guard_of r l, l)) (nodup location_eq (map snd r)).
(** The path implies the guard of the only cell that is left. *)
Definition settled (r : reference) : reference := match r with [(_, l)] => only l | _ => r end.
(** eq = ∨ (φ0 ∧ φ1) over common locations (D5). *)
Definition same_target (r0 r1 : reference) : guard := any (fun c => both (fst c) (guard_of r1 (snd c))) r0.
(** is = ∨ φ0 over the cells whose location passes the test. *)
Definition class_guard (r : reference) (t : class_test) : guard := any (fun c => both (fst c) (truth_value (admits t (snd c)))) r.
Definition among (ls : list location) (l : location) : bool := existsb (same_location l) ls.

Section Summary.
  Context (sat : guard -> bool) (p : program) (limits : bounds).
  Implicit Types (s : summary_store) (l : location) (f : field).

  Definition may_hold s (g : guard) : bool := sat (both (path s) g).
  Definition live s (r : reference) : reference :=
    match joined r with [(_, l)] => only l | all => settled (filter (fun c => may_hold s (fst c)) all) end.

  (** * summary/initialise *)

  (** ρ. A new object of this field is not an alias, even if an earlier initialisation has discovered it. *)
  Definition rho s l f := filter (fun la => has_type f la && negb (among (new_objects limits l f) la)) (inputs s).
  (** Config::heaps_left_out: the bound k kept a new object out of one of these initialisations. *)
  Definition left_out (us : list place) : bool := existsb (fun u => negb (has_room limits (fst u)) && has_classes (snd u)) us.

  Definition theta_null l f kept : reference := [(both kept (picks (l, f) Null), Null)].
  Definition theta_alias s l f kept : reference := map (fun la => (both kept (picks (l, f) la), la)) (rho s l f).
  Definition theta_new l f kept : reference := map (fun lf => (both kept (picks (l, f) lf), lf)) (new_objects limits l f).
  Definition theta_orig (old : reference) (when : guard) (whole : bool) : reference :=
    if whole then without Uninitialised old else strengthen old (neg when).

  (** rf picks a target that exists and that the bound admits (D2). *)
  Definition covered s l f : guard :=
    either (picks (l, f) Null)
      (either (any (fun la => both (picks (l, f) la) (exists_under s la)) (rho s l f))
              (any (picks (l, f)) (new_objects limits l f))).

  (** Each new object lf exists under [more lf] too. Its fields are uninitialised where it did not exist before. *)
  Definition exists_also s (new : list location) (more : location -> guard) : summary_store :=
    SummaryStore
      (fun u => if among new (fst u)
                then let before := exists_under s (fst u) in strengthen (cells s u) before ++ [(neg before, Uninitialised)]
                else cells s u)
      (contents s)
      (inputs s ++ filter (fun lf => negb (among (inputs s) lf)) new)
      (fun l => if among new l then either (exists_under s l) (more l) else exists_under s l)
      (initialised s) (path s).

  (** Initialises (l, f) under φx, which is [when]. If [whole], the guards repeat only ψ (D3). *)
  Definition summarise s l f (when : guard) (whole : bool) : summary_store :=
    let old := cells s (l, f) in
    let kept := if whole then guard_of old Uninitialised else when in
    let theta := theta_null l f kept ++ theta_alias s l f kept ++ theta_new l f kept ++ theta_orig old when whole in
    let grown := exists_also s (new_objects limits l f) (fun lf => both when (picks (l, f) lf)) in
    set_path (set_cell (add_initialised grown (l, f)) (l, f) theta) (both (path s) (implies when (covered s l f))).

  (** 𝕌ℕ at one cell (φ0, l) of r: φx = φ0 ∧ ψ (D1). *)
  Definition uninitialised s (phi0 : guard) l f : guard := both phi0 (guard_of (cells s (l, f)) Uninitialised).

  (** ψ implies φx wherever l exists. *)
  Definition is_whole s l f (when : guard) : bool :=
    negb (may_hold s (both (both (exists_under s l) (guard_of (cells s (l, f)) Uninitialised)) (neg when))).

  Definition summary_initialise f s (c : guard * location) : summary_store :=
    let when := uninitialised s (fst c) (snd c) f in
    if may_hold s when then summarise s (snd c) f when (is_whole s (snd c) f when) else s.

  (** * summary/read *)
  Definition objects s (r : reference) : reference := live s (without Null r).

  (** 𝕍𝕊(L, R, φ, r, f) *)
  Definition value_set s (r : reference) f : reference :=
    live s (flat_map (fun c => strengthen (without Uninitialised (cells s (snd c, f))) (fst c)) r).
  Definition primitive_value s (r : reference) f : guard := fold_right (fun c => if_then_else (fst c) (contents s (snd c, f))) No r.

  Definition read_with initialise s (r : reference) f : list (summary_store * summary_value) :=
    let r := objects s r in
    match field_class f with
    | None => [(s, Scalar (primitive_value s r f))]
    | Some _ => let s' := fold_left (initialise f) r s in if sat (path s') then [(s', Ref (value_set s' r f))] else []
    end.
  Definition summary_read := read_with summary_initialise.

  (** * summary/write *)
  Definition written f (v : summary_value) s (c : guard * location) : summary_store :=
    let u := (snd c, f) in
    match v with
    | Ref r => set_cell s u (live s (strengthen r (fst c) ++ strengthen (cells s u) (neg (fst c))))
    | Scalar b => set_contents s u (if_then_else (fst c) b (contents s u))
    end.
  Definition summary_write s (r : reference) f (v : summary_value) := fold_left (written f v) (objects s r) s.

  (** * The cases of summary/read-element and summary/write-element *)
  Definition summary_select s (b : guard) (r0 r1 : reference) : reference := live s (strengthen r0 b ++ strengthen r1 (neg b)).
  Definition summary_write_if s (b : guard) (r : reference) f v := fold_left (written f v) (strengthen (objects s r) b) s.

  Definition summary_with read : policy reference guard summary_store := {|
    certain := only;
    constant := numeral;
    same_reference := same_target;
    operate := applied;
    passes := class_guard;
    initial := SummaryStore (fun u => only (if is_allocated (fst u) then Null else Uninitialised))
                            (fun u => if is_allocated (fst u) then No else Atom (Symbol u))
                            [this_of p] (fun l => truth_value (is_fixed l || same_location l (this_of p))) [] Yes;
    decide s b := map (fun side => (set_path s (fst side), snd side)) (sides sat (path s) b);
    read := read;
    write := summary_write;
    select := if_then_else;
    select_reference s b r0 r1 := [(s, summary_select s b r0 r1)];
    write_if s b r f v := [summary_write_if s b r f v]
  |}.
  Definition summary := summary_with summary_read.

  (** * The paper's 𝕌ℕ, which returns φ0 alone. It is here for the counterexample. *)
  Definition published_initialise f s (c : guard * location) : summary_store :=
    if may_hold s (uninitialised s (fst c) (snd c) f) then summarise s (snd c) f (fst c) false else s.
  Definition published := summary_with (read_with published_initialise).
End Summary.
