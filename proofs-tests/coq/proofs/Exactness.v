(* SPDX-License-Identifier: Apache-2.0 *)
(** The lazy policy against the concrete one. With the bisimulation this gives exactness. *)
From Heapsum Require Export Bisimulation.

Section Exactness.
  Context (sat : guard -> bool) (Hsat : decides sat) (p : program) (limits : bounds) (input : heap).
  Notation lazy := (lazy sat p limits).
  Notation summary := (summary sat p limits).
  Notation at_ := (object_at input).
  Notation h0 := (initial (concrete input)).
  Notation fits := (fits input).
  Notation heaps_match := (heaps_match input).

  Definition admitted := well_typed input /\ within input p (bound_k limits).

  Lemma fits_earlier s t : refines s t -> fits t -> fits s.
  Proof. intros L (A & B & C & D); pose proof L as (_ & ? & ?); repeat split; eauto using refines_there. Qed.

  Lemma same_objects_at s a b : fits s -> there s a -> there s b -> same_location (at_ a) (at_ b) = same_location a b.
  Proof. intros F A B; apply eq_true_iff_eq; rewrite !same_location_true; split; [now apply F | congruence]. Qed.

  Lemma admits_at s l t : fits s -> there s l -> admits t (at_ l) = admits t l.
  Proof.
    intros F T; unfold admits, is_instance; rewrite <- (same_objects_at s l Null F T) by now left.
    destruct F as (_ & _ & _ & Class); now rewrite Class.
  Qed.

  Lemma choose_refines s u t new : refines s (fst (choose s u t new)).
  Proof. repeat split; simpl; auto using incl_appl, incl_tl, incl_refl. Qed.

  Lemma choose_matches s h l f t new : heaps_match s h -> there s l -> l <> Null -> fields s (l, f) = None ->
    offers limits s l f t new -> fits (fst (choose s (l, f) t new)) -> heaps_match (fst (choose s (l, f) t new)) h.
  Proof.
    intros M T N E O F; assert (C := h_closed _ _ M); assert (Up := fun x => refines_there _ _ x (choose_refines s (l, f) t new)).
    assert (Cases : forall x, there (fst (choose s (l, f) t new)) x ->
              there s x \/ (In x (new_objects limits l f) /\ ~ there s x /\ forall y, there s y -> at_ y <> at_ x)).
    { intros x X; destruct (proj1 (there_choose _ _ _ _ _) X) as [| I]; auto; right.
      destruct (offered_new _ _ _ _ _ _ _ O I) as [Fresh _]; assert (U := undiscovered limits s l f x C E Fresh); repeat split; auto.
      intros y Y Eq; apply F in Eq; auto. now subst. }
    split; auto.
    - now apply (closed_choose limits).
    - intros x X Nx; destruct (Cases x X) as [Old | ((c & -> & _)%in_new & _ & New)]; [destruct (h_routes _ _ M x Old Nx); auto|].
      destruct (h_routes _ _ M l T N) as [D All]; split; [|intros y [<- | Y]; auto].
      change (NoDup (Null :: target_at input l f :: map at_ (route l))); inversion D; constructor; [|constructor; auto].
      + intros [Z | Z]; auto. apply (New Null); auto. now left.
      + intros Z; apply in_map_iff in Z as (y & Y & I); apply (New y); auto.
    - intros x g X; cbn [choose fst fields]; unfold put; destruct (place_eq (x, g) (l, f)) as [[= -> ->] | _].
      + rewrite (h_fields _ _ M l f T), E; symmetry; apply (proj1 (proj2 F)); now left.
      + destruct (Cases x X) as [Old | (_ & U & New)]; [now apply (h_fields _ _ M)|]. rewrite (absent_fields s x g C U); apply (h_rest _ _ M _ g New).
    - intros x g X; destruct (Cases x X) as [Old | (_ & U & New)]; [now apply (h_terms _ _ M)|].
      cbn [choose fst terms]; rewrite (h_absent _ _ M x g U); symmetry; apply (h_rest _ _ M _ g New).
    - intros x g X; apply (h_absent _ _ M); auto.
    - intros o g X; apply (h_rest _ _ M); auto.
  Qed.

  Lemma typed_content l f : well_typed input ->
    target_at input l f = Null \/ exists c n, In c (classes_of f) /\ target_at input l f = Given c n.
  Proof. intros W; unfold target_at; simpl; destruct (is_allocated _); auto. Qed.

  (** The input's content of a field is on offer, if there is room for it in case it is a new object. *)
  Lemma fitting_offer s l f : well_typed input -> fits s ->
    ((forall y, there s y -> at_ y <> target_at input l f) -> has_classes f = true -> has_room limits l = true) ->
    exists t new, offers limits s l f t new /\ fits (fst (choose s (l, f) t new)).
  Proof.
    intros W (A & B & C & D) Room.
    assert (Fit : forall t new, at_ t = target_at input l f -> class_of (at_ t) = class_of t ->
              (forall x, In x new -> x = t /\ forall y, there s y -> at_ y <> at_ t) -> fits (fst (choose s (l, f) t new))).
    { intros t new E Class New; repeat split; auto; [intros m g x [[= <- <- <-] | ?]; auto | | intros a [| [-> _]%New]%there_choose; auto].
      intros a b X Y Eq; apply there_choose in X as [X | X], Y as [Y | Y]; auto;
        try apply New in X as [-> X]; try apply New in Y as [-> Y]; auto; [now destruct (Y a) | now destruct (X b)]. }
    destruct (typed_content l f W) as [E | (c & n & Cl & E)].
    { exists Null, []; split; [now left | now apply Fit]. }
    destruct (in_dec location_eq (Given c n) (map at_ (discovered s))) as [I | I].
    - apply in_map_iff in I as (a & Ea & I); assert (Class := D a (or_intror I)).
      exists a, []; split; [|apply Fit; [congruence | easy ..]].
      right; left; repeat split; auto. apply has_type_true; split; [now destruct a | exists c; now rewrite <- Class, Ea].
    - assert (New : forall y, there s y -> at_ y <> target_at input l f).
      { rewrite E; intros y [Y | Y] Eq; [now destruct y | apply I; rewrite <- Eq; now apply in_map]. }
      exists (Input l f c), [Input l f c]; split; [|apply Fit; [auto | exact (f_equal class_of E) | intros x [<- | []]; auto]].
      right; right; split; auto. apply in_new; exists c; repeat split; auto.
      apply (Room New); unfold has_classes; now destruct (classes_of f).
  Qed.

  (** The store has reached each input object but the receiver through a field. *)
  Definition has_one_root (s : lazy_store) := forall c n, In (Given c n) (discovered s) -> Given c n = this_of p.
  Definition runs_on (s : lazy_store) (h : heap) := heaps_match s h /\ has_one_root s.

  Lemma route_is_rooted s l : closed s -> has_one_root s -> (forall x, In x (route l) -> there s x) ->
    forall f, ~ In Null (map at_ (route (Input l f 0))) -> is_rooted p l.
  Proof.
    intros C One; induction l as [| | | | |l IH g c]; intros All f N; assert (T := All _ (in_eq _ _)); try (simpl in *; tauto).
    - now destruct (there_proper _ _ C T).
    - left; apply One; now destruct T.
    - apply IH with g; [intros x X; apply All | contradict N]; now right.
  Qed.

  Lemma some_offer s h l f : admitted -> runs_on s h -> there s l -> l <> Null ->
    exists t new, offers limits s l f t new /\ fits (fst (choose s (l, f) t new)).
  Proof.
    intros [W K] [M One] T N; apply (fitting_offer s l f W (h_fits _ _ M)); intros New _.
    destruct (h_routes _ _ M l T N) as [D All]; enough (Simple : NoDup (Null :: map at_ (route (Input l f 0)))).
    { apply (K (Input l f 0)), Simple. apply (route_is_rooted s l (h_closed _ _ M) One All f). now inversion Simple. }
    change (NoDup (Null :: target_at input l f :: map at_ (route l))); inversion D; constructor; [|constructor; auto].
    - intros [Z | Z]; auto. apply (New Null); auto. now left.
    - intros Z; apply in_map_iff in Z as (y & Y & J); apply (New y); auto.
  Qed.

  Lemma put_at {A} s h (m : place -> A) l f x g y : heaps_match s h -> there s l -> there s x ->
    put m (at_ l, f) y (at_ x, g) = if place_eq (x, g) (l, f) then y else m (at_ x, g).
  Proof.
    intros M L X; unfold put; destruct (place_eq (at_ x, g) _) as [[= E ->] |], (place_eq (x, _) _); try congruence.
    apply (h_fits _ _ M) in E; auto; congruence.
  Qed.

  Lemma concrete_write_matches s h l f x y : heaps_match s h -> there s l ->
    values_match (fun l o => there s l /\ at_ l = o) (fun b a => compute (scalar_at input) b = a) x y ->
    heaps_match (lazy_write s l f x) (concrete_write h (at_ l) f y).
  Proof.
    intros M T [t o [Tt <-] | b c <-]; split; try (destruct M; assumption);
      cbn [lazy_write concrete_write references scalars fields terms].
    - apply closed_write; auto; apply M.
    - intros m g X; rewrite (put_at s h) by auto; unfold put; destruct (place_eq _ _); auto. now destruct M; auto.
    - intros o g X; rewrite put_other; [now destruct M; auto|]. intros [= -> ->]; now apply (X l).
    - destruct (h_closed _ _ M); now split.
    - intros m g X; rewrite (put_at s h) by auto; unfold put; destruct (place_eq _ _); auto. now destruct M; auto.
    - intros m g X; rewrite put_other; [now destruct M; auto|]. now intros [= -> ->].
    - intros o g X; rewrite put_other; [now destruct M; auto|]. intros [= -> ->]; now apply (X l).
  Qed.

  Lemma same_value_matches s h l f x : heaps_match s h -> there s l ->
    compute (scalar_at input) x = compute (scalar_at input) (terms s (l, f)) -> heaps_match (lazy_write s l f (Scalar x)) h.
  Proof.
    intros M T E; split; try (destruct M; assumption); cbn [lazy_write terms].
    - destruct (h_closed _ _ M); now split.
    - intros m g X; rewrite <- (h_terms _ _ M m g X); unfold put; now destruct (place_eq _ _) as [-> |].
    - intros m g X; rewrite put_other; [now destruct M; auto|]. now intros [= -> ->].
  Qed.

  Lemma split_keeps_run s h b : runs_on s h -> let is_right x := runs_on (fst x) h /\ snd x = eval (scalar_at input) b in
    (forall x, In x (decide lazy s b) -> fits (fst x) -> is_right x) /\ exists x, In x (decide lazy s b) /\ is_right x.
  Proof.
    intros [M One]; assert (SS := sat_symbols_decides sat Hsat); set (v := Valuation (fun _ => Null) (number_at input)).
    assert (Side : forall g, eval (scalar_at input) g = true -> runs_on (with_condition s g) h).
    { intros g G; split; auto; destruct M as [[] (? & ? & ?) ? ? ? ? ?]; split; auto; split; auto. }
    split; [intros x ([g side] & <- & I)%in_map_iff [O _]; split; [now apply Side | exact (sides_sound _ symbol SS _ _ _ _ v I O)]|].
    destruct (sides_complete _ symbol SS (condition s) b v) as (g & J & G); [apply M|]. eexists; split; [apply in_map, J | simpl; auto].
  Qed.

  Lemma concrete_operations :
    operations_match sat p limits (concrete input) (scalar_at input) (fun l o => at_ l = o) (fun b => b) runs_on fits (fun _ => admitted).
  Proof.
    split; auto.
    - now intros [].
    - intros s h a b r q [M _] A B <- <-; simpl; rewrite odd_b2z; apply (same_objects_at s); auto; apply M.
    - intros s h l r t [M _] T <-; simpl; rewrite odd_b2z; apply (admits_at s); auto; apply M.
    - intros s h b c On E; cbn [decide concrete]; rewrite <- E; destruct (split_keeps_run s h b On) as [All Some]; split.
      + intros x I O; destruct (All x I O); eexists; split; [now left | auto].
      + intros z [<- | []] _; destruct Some as (x & I & ? & ?); eauto.
    - intros s h l r f On T <- N; pose proof On as [M One]; cbn [read Lazy.lazy concrete]; unfold lazy_read, concrete_read.
      destruct (field_class f); [|apply paired_one; split; auto; constructor; now apply (h_terms _ _ M)].
      rewrite (h_fields _ _ M l f T); destruct (fields s (l, f)) eqn:E.
      { apply paired_one; split; auto; constructor; split; auto. apply (closed_targets _ (h_closed _ _ M) _ _ E). }
      assert (Chosen : forall t new, offers limits s l f t new -> fits (fst (choose s (l, f) t new)) -> runs_on (fst (choose s (l, f) t new)) h).
      { intros t new O F; split; [now apply choose_matches|]. intros d n [| I]%in_app_or; auto.
        now destruct (offered_new _ _ _ _ _ _ _ O I) as [(? & ? & _)%in_new _]. }
      split.
      + intros z I F; apply in_map_iff in I as (y & <- & I); apply in_initialise in I as (t & new & O & ->).
        eexists; split; [now left|]; split; [now apply Chosen|].
        constructor; split; [now apply (offered_there limits) | apply (proj1 (proj2 F)); now left].
      + intros z [<- | []] Ad; destruct (some_offer s h l f Ad On T N) as (t & new & O & F).
        eexists; split; [apply in_map, in_initialise; eauto|]; split; [now apply Chosen|].
        constructor; split; [now apply (offered_there limits) | apply (proj1 (proj2 F)); now left].
    - intros s h l r f x y [M One] T <- _ V; split; [now apply concrete_write_matches | now destruct x].
    - exact split_keeps_run.
    - intros s h c a b r q _ <- <-; eexists; split; [reflexivity | now destruct (Z.odd c)].
    - intros h c r f y; eexists; split; [reflexivity|]. intros s l [M One] T <- _ x V; destruct (Z.odd c); [|easy].
      split; [now apply concrete_write_matches | now destruct x].
    - intros s h l f x [M One] T E; split; [now apply same_value_matches | exact One].
    - exact fits_earlier.
    - intros s; unfold keeps; auto 6.
  Qed.

  Lemma initial_heaps : heaps_match (initial lazy) h0.
  Proof.
    assert (Root : forall l, there (initial lazy) l -> at_ l = l /\ route l = [l]) by (intros l [H | [<- | []]]; [now destruct l | easy]).
    split; auto using closed_initial.
    - repeat split; try easy; [intros a b [-> _]%Root [-> _]%Root | intros a [-> _]%Root]; auto.
    - intros l T N; destruct (Root l T) as [E ->]; cbn [map]; rewrite E; split; [|now intros x [<- | []]].
      repeat constructor; simpl; tauto.
    - intros l f T; destruct (Root l T) as [E _]; simpl; destruct (is_allocated l) eqn:A; unfold target_at; simpl; now rewrite E, A.
    - intros l f T; destruct (Root l T) as [E _]; simpl; destruct (is_allocated l) eqn:A; unfold scalar_at, number_at; simpl; now rewrite E, A, ?in_range_zero.
    - intros l f T; destruct l; auto. destruct T; now left.
  Qed.

  Lemma initial_runs : runs_on (initial lazy) h0.
  Proof. split; [exact initial_heaps | now intros c n [| []]]. Qed.

  Lemma embeds_fewer (P Q : location -> Prop) : (forall l, Q l -> P l) -> embeds input P -> embeds input Q.
  Proof. intros H []; split; auto. Qed.

  Lemma satisfying_fits v a b : stores_match v a b -> satisfies_by input v b -> fits a.
  Proof.
    intros M (D & _ & Inj); destruct (lazy_path _ _ _ M) as [A B]; split; [|split].
    - rewrite <- A; symmetry; apply same_truth, compute_ext; intros []; apply D.
    - intros l f t I; rewrite <- (B _ _ I); apply D.
    - revert Inj; apply embeds_fewer, M.
  Qed.

  Lemma exact_sound b v : final summary p limits b -> satisfies_by input v (store b) ->
    exists c, final (concrete input) p limits c /\ same_result input v b c.
  Proof.
    intros [Rb Eb] (D & H & Inj); destruct (summary_represents sat Hsat p limits b v Rb H) as (a & Ra & [_ Rep] & Ha).
    destruct (Rep v Ha) as (M & Db & Regs); assert (Obj := same_objects _ _ _ M).
    assert (Bits : forall g, compute (symbol v) g = compute (scalar_at input) g) by (intros g; apply compute_ext; intros []; apply D).
    destruct (lazy_has_partner _ _ _ _ _ _ _ _ _ _ concrete_operations initial_runs eq_refl a Ra) as (c & Rc & [W _] & Dc & Regc).
    { apply (satisfying_fits v _ _ M); now split. }
    exists c; split; [split; auto; now rewrite <- (match_ended _ _ _ _ Regc), (match_ended _ _ _ _ Regs)|].
    split; [congruence | | |].
    - destruct Regs as [? ? ? ? ? ? ? ? C _ _]; inversion Regc as [? ? ? ? ? ? ? ? C' _ _]; simpl.
      destruct C as [| ? ? V | ? ? V | | ? ? V]; inversion C' as [| ? ? V' | ? ? V' | | ? ? V']; constructor;
        destruct V; inversion V'; constructor; unfold stands_for; intuition (eauto; congruence).
    - intros l f T; apply Obj in T; split; [rewrite <- (same_contents _ _ _ M), Bits; now apply (h_terms _ _ W)|].
      exists (content (fields (store a) (l, f))); split; [now apply M|]. rewrite (h_fields _ _ W l f T).
      destruct (fields (store a) (l, f)) eqn:F; auto; cbn [content]. destruct (location_eq _ _) as [E |]; auto.
      now destruct (there_proper _ _ (h_closed _ _ W) (closed_targets _ (h_closed _ _ W) _ _ F)).
    - intros o f X; destruct (h_rest _ _ W o f) as [-> ->]; [intros l T; now apply X, Obj|].
      destruct o as [| | |cl n| |]; auto. destruct (X (Allocated cl n)); auto. apply Obj; now left.
  Qed.

  Lemma concrete_step a x y : In x (step (concrete input) p limits a) -> In y (step (concrete input) p limits a) -> x = y.
  Proof.
    unfold step; destruct (rule _ _ _ _) as [e|]; [|easy]. generalize (store a), (decisions a).
    induction e; intros s d; simpl; try (intros [<- | []] [<- | []]; reflexivity). rewrite app_nil_r; destruct (Z.odd b); eauto.
  Qed.

  Lemma concrete_final x y : final (concrete input) p limits x -> final (concrete input) p limits y -> x = y.
  Proof.
    intros [X Ex] [Y Ey]; assert (L : leads (concrete input) p limits x y).
    { clear Ex; induction X as [|t u _ IH I]; auto. apply leads_first in IH as [-> | (b & J & L)]; [now rewrite ended_stops in I|].
      now rewrite (concrete_step _ _ _ I J). }
    apply leads_first in L as [| (b & I & _)]; auto. now rewrite ended_stops in I.
  Qed.

  Lemma exact_unique a b : final summary p limits a -> final summary p limits b -> satisfies input a -> satisfies input b -> a = b.
  Proof.
    intros A B [v V] [w W]; destruct (exact_sound a v A V) as (c & C & [Dc _ _ _]), (exact_sound b w B W) as (d & D & [Dd _ _ _]).
    apply (final_unique summary p limits (summary_forks sat p limits)); auto. now rewrite Dc, Dd, (concrete_final c d).
  Qed.

  Lemma fitting_satisfies a b : reachable lazy p limits a -> represented a b -> fits (store a) -> satisfies input b.
  Proof.
    intros Ra Rep (A & B & Inj).
    destruct (reachable_consistent sat Hsat p limits a Ra) as [(w & _ & Once) _].
    destruct (proj2 Rep (valuation_of input (store a))) as [M _].
    { split; auto; intros u t I; simpl; destruct (find _ _) as [[x y] |] eqn:F.
      - apply find_some in F as [J F]; simpl in *; destruct (place_eq x u) as [-> |]; [|easy]. now rewrite <- (Once _ _ I), (Once _ _ J).
      - apply (find_none _ _ F) in I; simpl in I; now destruct (place_eq u u). }
    exists (valuation_of input (store a)); split; [|split; [apply M | revert Inj; apply embeds_fewer, M]].
    intros l f; split; auto; cbn [pick valuation_of]; destruct (find _ _) as [[x y] |] eqn:F; auto.
    apply find_some in F as [J F]; cbn [fst snd] in *; destruct (place_eq x (l, f)) as [-> |]; [auto | easy].
  Qed.

  Lemma exact_complete c : well_typed input -> within input p (bound_k limits) -> final (concrete input) p limits c ->
    exists b, final summary p limits b /\ satisfies input b.
  Proof.
    intros Ty K [Rc Ec].
    destruct (other_has_partner _ _ _ _ _ _ _ _ _ _ concrete_operations initial_runs eq_refl c Rc (conj Ty K)) as (a & Ra & [W _] & _ & Regc).
    destruct (lazy_is_represented sat Hsat p limits a Ra) as (b & Rb & Rep).
    exists b; split; [split; auto; now rewrite <- (proj2 (represented_alike _ _ Rep)), (match_ended _ _ _ _ Regc)|].
    exact (fitting_satisfies a b Ra Rep (h_fits _ _ W)).
  Qed.
End Exactness.
