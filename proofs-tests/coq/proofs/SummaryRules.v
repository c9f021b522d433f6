(* SPDX-License-Identifier: Apache-2.0 *)
(** Under each valuation, the operations of the summary policy are those of the lazy policy. *)
From Heapsum Require Export Summarise Lockstep.

Section SummaryRules.
  Context (sat : guard -> bool) (Hsat : decides sat) (p : program) (limits : bounds).
  Notation lazy := (lazy sat p limits).
  Notation summary := (summary sat p limits).

  Lemma write_path f x r : forall b, path (fold_left (written sat f x) r b) = path b.
  Proof. induction r; simpl; auto; intros b; rewrite IHr; now destruct x. Qed.

  Lemma summary_keeps (I : guard -> Prop) :
    (forall g b c x, I g -> In (c, x) (sides sat g b) -> I c) ->
    (forall g c, I g -> sat c = true -> (forall v, holds v c = true -> holds v g = true) -> I c) ->
    keeps summary (fun s => I (path s)).
  Proof.
    intros Hd Hr; repeat split; simpl.
    - intros s b x Hs H; apply in_map_iff in H as ([c y] & <- & H); simpl; eauto.
    - intros s r f x Hs; unfold summary_read, read_with; destruct (field_class f); [|now intros [<- | []]].
      destruct (sat _) eqn:E; [intros [<- | []] | easy]. simpl; eauto using initialise_earlier.
    - intros s r f x; unfold summary_write; now rewrite write_path.
    - now intros s b r q x Hs [<- | []].
    - intros s b r f x t Hs [<- | []]; unfold summary_write_if; now rewrite write_path.
  Qed.

  Lemma keeps_satisfiable : keeps summary (fun s => exists v, holds v (path s) = true).
  Proof.
    apply (summary_keeps (fun g => exists v, holds v g = true)).
    - intros g c d x G I; exact (sides_satisfiable sat atom_value Hsat _ _ _ _ I G).
    - intros g c _ H _; now apply Hsat.
  Qed.

  Lemma summary_satisfiable b : reachable summary p limits b -> exists v, holds v (path (store b)) = true.
  Proof.
    apply (leads_keeps summary p limits _ _ _ keeps_satisfiable).
    now exists (Valuation (fun _ => Null) (fun _ => 0%Z)).
  Qed.

  Lemma summary_forks : forks_only_on_decisions summary.
  Proof.
    repeat split; simpl; try solve [intuition congruence].
    - intros s b t u x T U; apply in_map_iff in T as ([c i] & [= <- ->] & T), U as ([d j] & [= <- ->] & U).
      now rewrite (sides_unique _ _ _ _ _ _ T U).
    - intros s r f x y; unfold summary_read, read_with; destruct (field_class f); [destruct (sat _)|]; simpl; intuition congruence.
  Qed.

  Context (v : valuation).
  Notation ok1 := (lazy_holds v).
  Notation ok2 := (fun b => holds v (path b) = true).
  Notation results := (paired (fun x => ok1 (fst x)) (fun y => ok2 (fst y))).
  Notation values a := (values_match (fun l r => there a l /\ points v r l) (fun x y => compute (symbol v) x = value_under v y)).

  Lemma decide_matches a b x y : stores_match v a b -> eval (symbol v) x = holds v y ->
    results (fun i j => stores_match v (fst i) (fst j) /\ snd i = holds v y /\ snd j = holds v y) (decide lazy a x) (decide summary b y).
  Proof.
    intros M E; assert (SS := sat_symbols_decides sat Hsat); destruct (lazy_path _ _ _ M) as [La Ch].
    assert (Both : forall c g, eval (symbol v) c = true -> holds v g = true -> stores_match v (with_condition a c) (set_path b g)).
    { intros c g ? ?; destruct M as [[] ? ? ? ? ? ?]; split; auto; split; auto. }
    split; intros z I O; apply in_map_iff in I as ([c side] & <- & I); simpl in O.
    - destruct O as [O _]; apply (sides_sound _ symbol SS _ _ _ _ v) in I; auto.
      destruct (sides_complete sat atom_value Hsat (path b) y v) as (g & J & G); [apply M|].
      eexists; split; [apply in_map, J|]; simpl; split; [now apply Both | split; [congruence | auto]].
    - apply (sides_sound _ atom_value Hsat _ _ _ _ v) in I; auto.
      destruct (sides_complete _ symbol SS (condition a) x v La) as (g & J & G).
      eexists; split; [apply in_map, J|]; simpl; auto.
  Qed.

  Lemma read_matches a b l r f : stores_match v a b -> there a l -> points v r l -> l <> Null ->
    results (fun i j => stores_match v (fst i) (fst j) /\ values (fst i) (snd i) (snd j))
            (lazy_read limits a l f) (summary_read sat limits b r f).
  Proof.
    intros M T P N; apply (points_objects v sat Hsat b (summary_path _ _ _ M)) in P; auto.
    unfold lazy_read, summary_read, read_with; revert P; generalize (objects sat b r); clear r; intros r P.
    destruct (field_class f) eqn:Cl.
    2: { apply paired_one; split; auto; constructor. rewrite (selected_value v b r l f P); apply M. }
    assert (O : only_at v r l) by (intros g t; now apply points_cell).
    set (b' := fold_left _ r b).
    assert (Done : forall a' t, stores_match v a' b' -> there a' l -> fields a' (l, f) = Some t ->
              sat (path b') = true /\ values a' (Ref t) (Ref (value_set sat b' r f))).
    { intros a' t M' T' F; split; [apply Hsat; exists v; apply M'|].
      assert (C := lazy_closed _ _ _ M'); assert (Tt := closed_targets _ C _ _ F); constructor; split; auto.
      apply (points_value_set v sat Hsat b' (summary_path _ _ _ M') r l); eauto using there_proper.
      change t with (content (Some t)); rewrite <- F; now apply M'. }
    destruct (fields a (l, f)) as [t|] eqn:F.
    - assert (M' : stores_match v a b') by (apply (initialise_known sat Hsat limits v f) with (l := l); auto; congruence).
      destruct (Done a t M' T F) as [-> V]; now apply paired_one.
    - destruct (initialise_unknown sat Hsat limits v f a l r T F O (points_some _ _ _ P) b M) as [Offered Matches].
      fold b' in Offered, Matches.
      assert (Done' := fun new Of => Done _ _ (Matches new Of) (proj2 (there_choose _ _ _ _ _) (or_introl T)) (put_same _ _ _)).
      split; intros z I Ok.
      + apply in_map_iff in I as (y & <- & I); apply in_initialise in I as (t & new & Of & ->).
        assert (pick v (l, f) = t) as <- by (apply Ok; now left).
        destruct (Done' new Of) as [-> V]; eexists; split; [now left|]. split; [now apply Matches | exact V].
      + destruct (sat (path b')); [destruct I as [<- | []] | easy]. destruct (Offered Ok) as [new Of].
        eexists; split; [apply in_map, in_initialise; eauto|]. split; [now apply Matches | now apply Done'].
  Qed.

  (** A store with the same content at each place. *)
  Lemma rewritten_matches a a' b : stores_match v a b -> closed a' ->
    discovered a' = discovered a -> choices a' = choices a -> condition a' = condition a ->
    (forall u, fields a' u = fields a u) -> (forall u, compute (symbol v) (terms a' u) = compute (symbol v) (terms a u)) ->
    stores_match v a' b.
  Proof.
    intros [] C D Ch Co F T; split; unfold lazy_holds, there in *; rewrite ?D, ?Ch, ?Co; auto; intros; rewrite ?F, ?T; auto.
  Qed.

  Lemma closed_written a l f x y : closed a -> there a l -> values a x y -> closed (lazy_write a l f x).
  Proof. intros C T [t r [] |]; [now apply closed_write | destruct C; now split]. Qed.

  Lemma written_matches a b f x y g l : stores_match v a b -> values a x y -> (holds v g = true -> there a l) ->
    stores_match v (if holds v g then lazy_write a l f x else a) (written sat f y b (g, l)).
  Proof.
    intros M V T; assert (C := fun T => closed_written a l f x y (lazy_closed _ _ _ M) T V).
    destruct V as [t r [Tt P] | x y E].
    - assert (Wr := fun Tl => points_written v sat Hsat b (summary_path _ _ _ M) _ _ g _ _ P (same_fields _ _ _ M l f Tl)).
      destruct (holds v g); split; auto; try apply M; intros m h Tm; simpl; unfold put;
        (destruct (place_eq (m, h) (l, f)) as [[= -> ->] |]; [now apply Wr | now apply M]).
    - assert (Wr := compute_if (atom_value v) g y (contents b (l, f))); fold (holds v g) in Wr.
      destruct (holds v g); split; auto; try apply M; intros u; simpl; unfold put;
        (destruct (place_eq u (l, f)) as [-> |]; [unfold value_under; rewrite Wr; auto |]); apply M.
  Qed.

  Lemma cells_written a b l r f x y : stores_match v a b -> there a l -> points v r l -> values a x y ->
    stores_match v (lazy_write a l f x) (fold_left (written sat f y) r b).
  Proof.
    intros M T P V; assert (O : only_at v r l) by (intros g t; now apply points_cell).
    assert (T' : there (lazy_write a l f x) l) by now destruct x.
    assert (V' : values (lazy_write a l f x) x y) by (destruct V; now constructor).
    assert (C := closed_written a l f x y (lazy_closed _ _ _ M) T V).
    assert (Inv : stores_match v a b /\ may_point v r l \/ stores_match v (lazy_write a l f x) b) by auto using points_some.
    clear M P; revert b Inv; induction r as [|[g t] r IH]; intros b Inv; cbn [fold_left].
    - destruct Inv as [[_ H] |]; [now apply may_nil in H | auto].
    - apply IH; [intros ? ? ?; apply O; now right|]. assert (L : holds v g = true -> t = l) by (apply O; now left).
      destruct Inv as [[M (k & I & K)] | M]; apply (written_matches _ _ f x y g t) in M; auto;
        try (now intros G; rewrite (L G)); destruct (holds v g) eqn:G; rewrite ?(L eq_refl) in *; auto.
      + left; split; auto. destruct I as [[= -> ->] | I]; [congruence | now exists k].
      + right; apply (rewritten_matches _ _ _ M); auto; destruct x; simpl; auto; intros u; unfold put; now destruct (place_eq u _).
  Qed.

  Lemma write_if_matches a b g l r f x y : stores_match v a b -> there a l -> points v r l -> l <> Null -> values a x y ->
    stores_match v (if holds v g then lazy_write a l f x else a) (summary_write_if sat b g r f y).
  Proof.
    intros M T P N V; apply (points_objects v sat Hsat b (summary_path _ _ _ M)) in P; auto. unfold summary_write_if.
    destruct (holds v g) eqn:G; [apply cells_written; auto; intros t; rewrite may_strengthen, (P t); tauto|].
    clear P; generalize (objects sat b r); intros q; revert b M; induction q as [|[k t] q IH]; intros b M; auto. apply IH.
    generalize (written_matches a b f x y (both g k) t M V); rewrite holds_both, G; now intros H; apply H.
  Qed.

  Lemma split_keeps_match a b x : stores_match v a b -> let is_right i := stores_match v (fst i) b /\ snd i = eval (symbol v) x in
    (forall i, In i (decide lazy a x) -> ok1 (fst i) -> is_right i) /\ exists i, In i (decide lazy a x) /\ is_right i.
  Proof.
    intros M; assert (SS := sat_symbols_decides sat Hsat); destruct (lazy_path _ _ _ M) as [La Ch].
    assert (Side : forall c, eval (symbol v) c = true -> stores_match v (with_condition a c) b).
    { intros c ?; destruct M as [[] ? ? ? ? ? ?]; split; auto; split; auto. }
    split; [intros i ([c side] & <- & I)%in_map_iff [O _]; split; [now apply Side | exact (sides_sound _ symbol SS _ _ _ _ v I O)]|].
    destruct (sides_complete _ symbol SS (condition a) x v La) as (g & J & G); eexists; split; [apply in_map, J | simpl; auto].
  Qed.

  Lemma summary_operations :
    operations_match sat p limits summary (symbol v) (fun l r => points v r l) (value_under v) (stores_match v) ok1 ok2.
  Proof.
    split.
    - intros l _; apply points_only.
    - apply compute_numeral.
    - apply compute_applied.
    - intros; unfold value_under; rewrite <- eval_compute; now apply holds_same_target.
    - intros; unfold value_under; rewrite <- eval_compute; now apply holds_class_guard.
    - intros s t b c; unfold value_under; rewrite <- eval_compute; apply decide_matches.
    - exact read_matches.
    - intros s t l r f x y M T P N; apply cells_written; auto. apply points_objects; auto. apply M.
    - intros; unfold value_under; rewrite <- eval_compute; apply compute_if.
    - exact split_keeps_match.
    - intros s t c a b r q M A B; eexists; split; [reflexivity|]. unfold value_under; rewrite <- eval_compute.
      apply points_written; auto. apply M.
    - intros t c r f y; eexists; split; [reflexivity|]. unfold value_under at 2; rewrite <- eval_compute; intros; now apply write_if_matches.
    - intros s t l f x M T E; apply (rewritten_matches _ _ _ M); auto; [destruct (lazy_closed _ _ _ M); now split|].
      intros u; simpl; unfold put; now destruct (place_eq u _) as [-> |].
    - intros s t; apply refines_holds.
    - intros s; apply (summary_keeps (fun g => holds v g = true -> holds v (path s) = true)); auto.
      intros g b c x G I H; exact (G (sides_stronger _ _ _ _ _ _ I H)).
  Qed.

  Lemma initial_matches : stores_match v (initial lazy) (initial summary).
  Proof.
    split; auto using closed_initial, incl_refl; simpl.
    - now split.
    - intros l; unfold there; simpl; rewrite holds_truth, orb_true_iff, same_location_true; intuition congruence.
    - intros l f _; destruct (is_allocated l); apply points_only.
    - intros u; now destruct (is_allocated (fst u)).
  Qed.
End SummaryRules.
