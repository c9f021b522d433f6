(* SPDX-License-Identifier: Apache-2.0 *)
(** summary/initialise does under each valuation what lazy initialisation does with the target that it picks. *)
From Heapsum Require Export References LazyStores.

Section Summarise.
  Context (limits : bounds) (v : valuation) (a : lazy_store) (b : summary_store) (M : stores_match v a b).
  Context (l : location) (f : field).
  Notation fresh := (new_objects limits l f).
  Notation picked := (pick v (l, f)).

  Lemma holds_psi : there a l -> holds v (guard_of (cells b (l, f)) Uninitialised) = true <-> fields a (l, f) = None.
  Proof.
    intros T; rewrite holds_guard_of, (same_fields _ _ _ M l f T Uninitialised).
    destruct (fields a (l, f)) eqn:E; simpl; [|easy]. split; [intros <- | easy].
    now destruct (there_proper _ _ (lazy_closed _ _ _ M) (closed_targets _ (lazy_closed _ _ _ M) _ _ E)).
  Qed.

  Lemma alias_exists t : fields a (l, f) = None ->
    In t (rho limits b l f) /\ holds v (exists_under b t) = true <-> In t (discovered a) /\ has_type f t = true.
  Proof.
    intros N; unfold rho; rewrite filter_In, andb_true_iff, (same_objects _ _ _ M); split.
    - intros [(_ & Ty & _) [F | D]]; auto. apply has_type_true in Ty as []; congruence.
    - intros [D Ty]; repeat split; auto; [now apply M | | now right].
      destruct (among_spec fresh t); auto. destruct (undiscovered limits a l f t); auto; [apply M | now right].
  Qed.

  Lemma covered_offers : fields a (l, f) = None ->
    holds v (covered limits b l f) = true <-> exists new, offers limits a l f picked new.
  Proof.
    intros N; unfold covered, offers; rewrite !holds_either, !orb_true_iff, !holds_any, holds_picks; split.
    - intros [H | [(t & I & H) | H]]; [exists []; auto | exists [] | exists [picked]].
      + rewrite holds_both, andb_true_iff, holds_picks in H; destruct H as [-> H]. destruct (proj1 (alias_exists t N)); auto.
      + destruct H as (t & I & ->%holds_picks); auto.
    - intros (new & [[H _] | [(D & Ty & _) | [H _]]]); auto; right; [left | right; exists picked; now rewrite holds_picks].
      destruct (proj2 (alias_exists picked N)); auto. exists picked; now rewrite holds_both, andb_true_iff, holds_picks.
  Qed.

  Context (when : guard) (whole : bool).
  Context (Hwhen : holds v when = true -> there a l /\ fields a (l, f) = None).
  Context (Hwhole : whole = true -> there a l -> fields a (l, f) = None -> holds v when = true).
  Notation b' := (summarise limits b l f when whole).

  Lemma path_after : holds v (path b') = negb (holds v when) || holds v (covered limits b l f).
  Proof. simpl; unfold implies; now rewrite holds_both, holds_either, holds_neg, (summary_path _ _ _ M). Qed.

  Lemma exists_after x : holds v (exists_under b' x) = true <->
    there a x \/ (In x fresh /\ holds v when = true /\ picked = x).
  Proof.
    rewrite <- (same_objects _ _ _ M); simpl; destruct (among_spec fresh x); [|tauto].
    rewrite holds_either, holds_both, orb_true_iff, andb_true_iff, holds_picks; tauto.
  Qed.

  Lemma inputs_after x : In x (inputs b) \/ In x fresh -> In x (inputs b').
  Proof. simpl; rewrite in_app_iff, filter_In; destruct (among_spec (inputs b) x); simpl; tauto. Qed.

  Lemma other_cells_after x g : (x, g) <> (l, f) -> holds v (exists_under b' x) = true ->
    points v (cells b' (x, g)) (content (fields a (x, g))).
  Proof.
    intros N E; apply exists_after in E; unfold summarise; cbn [cells set_path set_cell]; rewrite put_other by auto.
    simpl; destruct (among_spec fresh x); [|apply M; tauto].
    intros t; rewrite may_app, may_strengthen, may_one, holds_neg.
    assert (O := same_objects _ _ _ M x); destruct (holds v (exists_under b x)); simpl.
    - rewrite (same_fields _ _ _ M x g (proj1 O eq_refl) t); intuition congruence.
    - rewrite (absent_fields a x g); [simpl | apply M |]; intuition congruence.
  Qed.

  Definition listed t := t = Null \/ In t (rho limits b l f) \/ In t fresh.

  Lemma cell_after t : there a l -> may_point v (cells b' (l, f)) t <->
    if holds v when then picked = t /\ listed t else t = content (fields a (l, f)).
  Proof.
    intros T; unfold summarise; cbn [cells set_path set_cell]; rewrite put_same, !may_app.
    set (kept := if whole then _ else when); assert (Psi := holds_psi T).
    assert (K : holds v kept = holds v when) by (unfold kept; destruct whole; auto; apply eq_true_iff_eq; tauto).
    assert (O : may_point v (theta_orig (cells b (l, f)) when whole) t <-> holds v when = false /\ t = content (fields a (l, f))).
    { unfold theta_orig; destruct whole; rewrite ?may_without, ?may_strengthen, (same_fields _ _ _ M l f T t).
      - rewrite holds_guard_of, (same_fields _ _ _ M l f T Uninitialised) in Psi.
        destruct (holds v when); split; intros [X Y]; try split; subst; auto; try easy.
        + destruct X; symmetry; tauto.
        + intros Z; symmetry in Z; discriminate Hwhole; tauto.
      - now rewrite holds_neg, negb_true_iff. }
    assert (Pk : forall x, holds v (both kept (picks (l, f) x)) = true <-> holds v when = true /\ picked = x)
      by (intros x; now rewrite holds_both, andb_true_iff, K, holds_picks).
    rewrite O; unfold theta_null, theta_alias, theta_new, listed; rewrite may_one, !may_map, !Pk.
    clear; destruct (holds v when); intuition (subst; auto; try congruence).
  Qed.

  (** Where φx is false, nothing changes. *)
  Lemma summarise_elsewhere : holds v when = false -> stores_match v a b'.
  Proof.
    intros F; assert (E : forall x, holds v (exists_under b' x) = true <-> there a x)
      by (intros x; rewrite exists_after, F; clear; intuition congruence).
    split; auto; try apply M.
    - now rewrite path_after, F.
    - intros x I; apply inputs_after; left; now apply M.
    - intros x g T; destruct (place_eq (x, g) (l, f)) as [[= -> ->] | N].
      + intros t; now rewrite cell_after, F.
      + apply other_cells_after; auto. now apply E.
    - apply incl_tl, M.
  Qed.

  (** Where φx is true, the field is the target that the valuation picks. *)
  Lemma summarise_here new : holds v when = true -> offers limits a l f picked new ->
    stores_match v (fst (choose a (l, f) picked new)) b'.
  Proof.
    intros F O; destruct (Hwhen F) as [T N]; assert (C := lazy_closed _ _ _ M).
    assert (E : forall x, holds v (exists_under b' x) = true <-> there (fst (choose a (l, f) picked new)) x).
    { intros x; rewrite exists_after, there_choose; split; intros [H | H]; auto; right.
      - destruct H as (I & _ & <-); assert (U := undiscovered limits a l f _ C N I).
        destruct O as [[P _] | [(D & _) | [_ ->]]]; [destruct U; left; now rewrite P | destruct U; now right | now left].
      - destruct (offered_new _ _ _ _ _ _ _ O H); auto. }
    split; auto; try apply M; [now apply (closed_choose limits) | ..].
    - destruct (lazy_path _ _ _ M); split; auto. intros u t [[= <- <-] | ?]; auto.
    - rewrite path_after, F; apply covered_offers; eauto.
    - intros x I; apply inputs_after; apply in_app_or in I as [I | I]; [left; now apply M|].
      destruct (offered_new _ _ _ _ _ _ _ O I); auto.
    - intros x g X; cbn [choose fst fields]; destruct (place_eq (x, g) (l, f)) as [[= -> ->] | D].
      + intros t; rewrite put_same, cell_after, F by auto; simpl. split; [now intros [] | intros ->; split; auto].
        destruct O as [[? _] | [(? & ? & _) | [? _]]]; unfold listed; auto.
        destruct (proj2 (alias_exists picked N)); auto.
      + rewrite put_other by auto; apply other_cells_after; auto. now apply E.
    - apply incl_cons; [now left | apply incl_tl, M].
  Qed.
End Summarise.

Section Initialise.
  Context (sat : guard -> bool) (Hsat : decides sat) (limits : bounds) (v : valuation) (f : field).
  Notation initialise := (summary_initialise sat limits f).

  Lemma initialise_earlier r : forall b, holds v (path (fold_left initialise r b)) = true -> holds v (path b) = true.
  Proof.
    induction r as [|c r IH]; simpl; auto; intros b H; apply IH in H; unfold summary_initialise in H.
    destruct (may_hold sat b _); auto. simpl in H; rewrite holds_both in H; now apply andb_true_iff in H.
  Qed.

  Lemma whole_is_whole a b l when : stores_match v a b ->
    is_whole sat b l f when = true -> there a l -> fields a (l, f) = None -> holds v when = true.
  Proof.
    intros M H T N; destruct (holds v when) eqn:E; auto. unfold is_whole in H.
    rewrite (holds_may_hold v sat Hsat) in H; [easy | apply M |].
    rewrite !holds_both, holds_neg, E, andb_true_r; apply andb_true_iff; split; [now apply M | now apply (holds_psi v a b M l f T)].
  Qed.

  Lemma holds_uninitialised a b g l : stores_match v a b -> (holds v g = true -> there a l) ->
    holds v (uninitialised b g l f) = true <-> holds v g = true /\ fields a (l, f) = None.
  Proof.
    intros M T; unfold uninitialised; rewrite holds_both, andb_true_iff.
    split; intros [G H]; split; auto; apply (holds_psi v a b M l f (T G)), H.
  Qed.

  Lemma initialise_elsewhere a b g l : stores_match v a b -> (holds v g = true -> there a l /\ fields a (l, f) <> None) ->
    stores_match v a (initialise b (g, l)).
  Proof.
    intros M H; unfold summary_initialise; simpl; destruct (may_hold sat b _); auto.
    assert (F : holds v (uninitialised b g l f) = false).
    { apply not_true_is_false; rewrite (holds_uninitialised a); tauto. }
    apply summarise_elsewhere; auto; [congruence | now apply whole_is_whole].
  Qed.

  Definition only_at (r : reference) l := forall g t, In (g, t) r -> holds v g = true -> t = l.

  Lemma initialise_known a l r : there a l -> fields a (l, f) <> None -> only_at r l ->
    forall b, stores_match v a b -> stores_match v a (fold_left initialise r b).
  Proof.
    intros T N; induction r as [|[g t] r IH]; simpl; auto; intros O b M.
    apply IH; [intros ? ? ?; apply O; now right|]. apply initialise_elsewhere; auto.
    intros G; rewrite (O g t); simpl; auto.
  Qed.

  Lemma initialise_unknown a l r : there a l -> fields a (l, f) = None -> only_at r l -> may_point v r l ->
    forall b, stores_match v a b ->
    (holds v (path (fold_left initialise r b)) = true -> exists new, offers limits a l f (pick v (l, f)) new) /\
    (forall new, offers limits a l f (pick v (l, f)) new ->
       stores_match v (fst (choose a (l, f) (pick v (l, f)) new)) (fold_left initialise r b)).
  Proof.
    intros T N; induction r as [|[g t] r IH]; intros O Some b M; [now apply may_nil in Some|].
    assert (O' : only_at r l) by (intros ? ? ?; apply O; now right).
    cbn [fold_left]; destruct (holds v g) eqn:G.
    - rewrite (O g t) by (simpl; auto).
      assert (U : holds v (uninitialised b g l f) = true) by (apply (holds_uninitialised a); auto).
      unfold summary_initialise at 2 4; cbn [fst snd]; rewrite (holds_may_hold v sat Hsat b (summary_path _ _ _ M) _ U); split.
      + intros H; apply initialise_earlier in H; rewrite (path_after _ _ a), U in H by auto.
        now apply (covered_offers limits v a b) in H.
      + intros new Of; apply (initialise_known _ l); auto; [apply there_choose; auto | simpl; now rewrite put_same |].
        apply summarise_here; auto.
    - apply IH; auto; [|apply initialise_elsewhere; auto; congruence].
      destruct Some as (k & [[= -> ->] | I] & K); [congruence | now exists k].
  Qed.
End Initialise.
