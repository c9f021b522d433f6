(* SPDX-License-Identifier: Apache-2.0 *)
(** Invariants of the lazy policy. *)
From Heapsum Require Export Representation Formulas Runs.

Lemma among_spec ls l : reflect (In l ls) (among ls l).
Proof.
  apply iff_reflect; unfold among; rewrite existsb_exists.
  split; [exists l; now rewrite same_location_true | now intros (? & ? & ->%same_location_true)].
Qed.

Lemma in_new limits l f t : In t (new_objects limits l f) <-> exists c, t = Input l f c /\ In c (classes_of f) /\ has_room limits l = true.
Proof. unfold new_objects; destruct (has_room limits l); [rewrite in_map_iff|]; firstorder (auto; discriminate). Qed.

Lemma has_type_true f l : has_type f l = true <-> is_fixed l = false /\ exists c, class_of l = Some c /\ In c (classes_of f).
Proof.
  unfold has_type, is_instance; rewrite andb_true_iff, negb_true_iff; apply and_iff_compat_l.
  destruct (class_of l) as [d|]; [rewrite existsb_exists | now split; [|intros []]].
  split; [intros (c & ? & ->%Nat.eqb_eq) | intros (c & [= ->] & ?)]; eauto using Nat.eqb_refl.
Qed.

Section LazyStores.
  Context (sat : guard -> bool) (Hsat : decides sat) (p : program) (limits : bounds).
  Notation lazy := (lazy sat p limits).

  Lemma sat_symbols_decides f : sat_symbols sat f = true <-> exists v, eval (symbol v) f = true.
  Proof.
    unfold sat_symbols; rewrite (Hsat _); unfold holds.
    split; intros [v H]; exists v; rewrite <- H; [symmetry|]; now apply eval_substitute.
  Qed.

  (** Initialising (l, f) may pick t, and then discovers [new]. *)
  Definition offers (s : lazy_store) l f (t : location) (new : list location) :=
    (t = Null /\ new = []) \/ (In t (discovered s) /\ has_type f t = true /\ new = []) \/
    (In t (new_objects limits l f) /\ new = [t]).

  Lemma in_initialise s l f x : In x (lazy_initialise limits s l f) <-> exists t new, offers s l f t new /\ x = choose s (l, f) t new.
  Proof.
    unfold lazy_initialise, lazy_initialise_null, lazy_initialise_alias, lazy_initialise_new, offers.
    rewrite !in_app_iff, !in_map_iff; split.
    - intros [[<- | []] | [(t & <- & I) | (t & <- & I)]].
      + exists Null, []; auto.
      + apply filter_In in I; exists t, []; tauto.
      + exists t, [t]; tauto.
    - intros (t & new & [[-> ->] | [(? & ? & ->) | [? ->]]] & ->); simpl; eauto.
      right; left; exists t; rewrite filter_In; auto.
  Qed.

  Lemma lazy_keeps (I : lazy_store -> Prop) :
    (forall s b c x, I s -> In (c, x) (sides (sat_symbols sat) (condition s) b) -> I (with_condition s c)) ->
    (forall s l f t new, I s -> fields s (l, f) = None -> I (fst (choose s (l, f) t new))) ->
    (forall s l f v, I s -> I (lazy_write s l f v)) -> keeps lazy I.
  Proof.
    intros Hd Hc Hw; assert (Side : forall s b x, I s -> In x (lazy_decide sat s b) -> I (fst x)).
    { intros s b x Hs H; apply in_map_iff in H as ([c y] & <- & H); simpl; eauto. }
    repeat split; simpl; auto.
    - intros s l f x Hs; unfold lazy_read; destruct (field_class f), (fields s (l, f)) eqn:E; try (now intros [<- | []]).
      intros H; apply in_map_iff in H as (y & <- & H); apply in_initialise in H as (t & new & _ & ->); now apply Hc.
    - intros s b r q x Hs (y & <- & H)%in_map_iff; simpl; eauto.
    - intros s b l f [r | x] t Hs; [intros (y & <- & H)%in_map_iff; destruct (snd y) | intros [<- | []]]; eauto.
  Qed.

  (** A later store says all that an earlier one says. *)
  Definition refines (s t : lazy_store) :=
    incl (discovered s) (discovered t) /\ incl (choices s) (choices t) /\
    forall b, eval b (condition t) = true -> eval b (condition s) = true.

  Lemma refines_refl s : refines s s.
  Proof. repeat split; auto using incl_refl. Qed.

  Lemma refines_trans s t u : refines s t -> refines t u -> refines s u.
  Proof. intros (? & ? & ?) (? & ? & ?); repeat split; eauto using incl_tran. Qed.

  Lemma keeps_refines s0 : keeps lazy (refines s0).
  Proof.
    apply lazy_keeps; unfold refines; simpl.
    - intros s b c x (? & ? & ?) I; repeat split; eauto using sides_stronger.
    - intros s l f t new (? & ? & ?) _; auto using incl_appl, incl_tl.
    - now intros s l f [].
  Qed.

  Lemma refines_there s t l : refines s t -> there s l -> there t l.
  Proof. intros [H _] [|]; [left | right]; auto. Qed.
  Lemma refines_holds s t v : refines s t -> lazy_holds v t -> lazy_holds v s.
  Proof. intros (_ & ? & ?) []; split; auto. Qed.

  (** A choice is made once, so no lazy path is contradictory. *)
  Definition consistent (s : lazy_store) := (exists v, lazy_holds v s) /\ forall u l, In (u, l) (choices s) -> fields s u <> None.

  Lemma keeps_consistent : keeps lazy consistent.
  Proof.
    apply lazy_keeps; unfold consistent, lazy_holds; simpl.
    - intros s b c x [(v & H & C) F] I; split; auto.
      destruct (sides_satisfiable _ symbol sat_symbols_decides _ _ _ _ I) as [w W]; eauto.
      now exists (Valuation (pick v) (number w)).
    - intros s l f t new [(v & H & C) F] N; split.
      + exists (Valuation (put (pick v) (l, f) t) (number v)); split; auto; simpl.
        intros u m [[= <- <-] | I]; [apply put_same|]. rewrite put_other; auto. intros ->; now apply F in I.
      + intros u m I; unfold put; destruct (place_eq u (l, f)); [easy|]. destruct I; [congruence | eauto].
    - intros s l f [t | b] [? F]; split; auto; simpl. intros u m I; unfold put; destruct (place_eq u (l, f)); [easy | eauto].
  Qed.

  Lemma reachable_consistent a : reachable lazy p limits a -> consistent (store a).
  Proof.
    apply leads_keeps; [apply keeps_consistent|]. split; [|easy]. now exists (Valuation (fun _ => Null) (fun _ => 0%Z)).
  Qed.

  Lemma there_proper s l : closed s -> there s l -> l <> Uninitialised.
  Proof. intros C [H | H] ->; [easy | now apply C in H]. Qed.

  Lemma there_choose s u t new l : there (fst (choose s u t new)) l <-> there s l \/ In l new.
  Proof. unfold there; simpl; rewrite in_app_iff; tauto. Qed.

  Lemma offered_there s l f t new : offers s l f t new -> there (fst (choose s (l, f) t new)) t.
  Proof. intros H; apply there_choose; unfold there; destruct H as [[-> _] | [[? _] | [_ ->]]]; simpl; auto. Qed.

  Lemma offered_new s l f t new x : offers s l f t new -> In x new -> In x (new_objects limits l f) /\ t = x.
  Proof. intros [[_ ->] | [(_ & _ & ->) | [? ->]]]; simpl; intuition congruence. Qed.

  Lemma undiscovered s l f t : closed s -> fields s (l, f) = None -> In t (new_objects limits l f) -> ~ there s t.
  Proof. intros C N (c & -> & _)%in_new [H | H]; [easy | now apply C in H]. Qed.

  Lemma absent_fields s l f : closed s -> ~ there s l -> fields s (l, f) = None.
  Proof. intros C N; destruct (fields s (l, f)) eqn:E; auto. destruct N; apply (closed_holders _ C l f); congruence. Qed.

  Lemma closed_choose s l f t new : closed s -> there s l -> offers s l f t new -> closed (fst (choose s (l, f) t new)).
  Proof.
    intros [C1 C2 C3 C4] T O; split.
    - intros u m H; simpl in H; unfold put in H; destruct (place_eq u (l, f)).
      + injection H as <-; now apply offered_there.
      + apply there_choose; eauto.
    - intros m g H; apply there_choose; left; simpl in H; unfold put in H.
      destruct (place_eq (m, g) (l, f)) as [[= -> ->] |]; eauto.
    - intros m g c H; simpl in *; unfold put; destruct (place_eq (m, g) (l, f)); [easy|].
      apply in_app_or in H as [H | H]; eauto. destruct (offered_new _ _ _ _ _ _ O H) as [(? & ? & _)%in_new _]; congruence.
    - intros H; apply in_app_or in H as [H | H]; auto. now destruct (offered_new _ _ _ _ _ _ O H) as [(? & ? & _)%in_new _].
  Qed.

  Lemma closed_write s l f t : closed s -> there s l -> there s t -> closed (lazy_write s l f (Ref t)).
  Proof.
    intros [C1 C2 C3 C4] L T; split; unfold there in *; simpl; auto; unfold put.
    - intros u m; destruct (place_eq u (l, f)); [now intros [= <-] | eauto].
    - intros m g; destruct (place_eq (m, g) (l, f)) as [[= -> ->] |]; eauto.
    - intros m g; destruct (place_eq (m, g) (l, f)); [easy | eauto].
  Qed.

  Lemma closed_initial : closed (initial lazy).
  Proof.
    split; unfold there; simpl.
    - intros u l; destruct (is_allocated (fst u)); [intros [= <-]; auto | easy].
    - intros l f; destruct l; simpl; tauto.
    - now intros l f c [|].
    - now intros [|].
  Qed.
End LazyStores.
