(* SPDX-License-Identifier: Apache-2.0 *)
(** Representation looks at guards only under models of the path, so equivalent guards keep the bisimulation. *)
From Heapsum Require Export Bisimulation Replacement.

Lemma Forall2_compose {X Y} (M : X -> Y -> Prop) (E : Y -> Y -> Prop) : (forall x y z, M x y -> E y z -> M x z) ->
  forall xs ys zs, Forall2 M xs ys -> Forall2 E ys zs -> Forall2 M xs zs.
Proof. intros H xs ys zs A; revert zs; induction A; inversion 1; constructor; eauto. Qed.

Section Composition.
  Context {R1 B1 R2 B2 : Type} (refs : R1 -> R2 -> Prop) (nums : B1 -> B2 -> Prop) (refs' : R2 -> R2 -> Prop) (nums' : B2 -> B2 -> Prop).
  Context (Hrefs : forall a b c, refs a b -> refs' b c -> refs a c) (Hnums : forall a b c, nums a b -> nums' b c -> nums a c).

  Lemma values_compose a b c : values_match refs nums a b -> values_match refs' nums' b c -> values_match refs nums a c.
  Proof. destruct 1; inversion 1; constructor; eauto. Qed.
  Lemma slots_compose a b c : slots_match refs nums a b -> slots_match refs' nums' b c -> slots_match refs nums a c.
  Proof. destruct 1; inversion 1; constructor; eauto using values_compose. Qed.
  Lemma abrupts_compose a b c : abrupts_match refs a b -> abrupts_match refs' b c -> abrupts_match refs a c.
  Proof. destruct 1; inversion 1; constructor; eauto. Qed.
  Lemma envs_compose a b c : envs_match refs nums a b -> envs_match refs' nums' b c -> envs_match refs nums a c.
  Proof. intros A B x; exact (slots_compose _ _ _ (A x) (B x)). Qed.
  Lemma frames_compose a b c : frames_match refs nums a b -> frames_match refs' nums' b c -> frames_match refs nums a c.
  Proof.
    destruct 1; inversion 1; constructor; eauto using values_compose, slots_compose, abrupts_compose, envs_compose, (Forall2_compose _ _ values_compose).
  Qed.
  Lemma registers_compose a b c : registers_match refs nums a b -> registers_match refs' nums' b c -> registers_match refs nums a c.
  Proof.
    destruct 1 as [? ? ? ? ? ? ? ? C]; inversion 1 as [? ? ? ? ? ? ? ? D]; subst.
    constructor; eauto using envs_compose, (Forall2_compose _ _ frames_compose).
    destruct C; inversion D; constructor; eauto using values_compose, abrupts_compose.
  Qed.
End Composition.

Lemma registers_refl {R B} (refs : R -> R -> Prop) (nums : B -> B -> Prop) c :
  (forall r, refs r r) -> (forall b, nums b b) -> registers_match refs nums c c.
Proof.
  intros Hr Hb; assert (V : forall x, values_match refs nums x x) by (intros []; now constructor).
  assert (E : forall e, envs_match refs nums e e) by (intros e x; destruct (e x); now constructor).
  assert (X : forall x, abrupts_match refs x x) by (intros []; now constructor).
  destruct c as [c e k]; constructor; auto; [destruct c; now constructor|].
  induction k as [|j]; constructor; auto. destruct j; constructor; auto; [induction done | destruct stored; constructor]; auto.
Qed.

Lemma still_points phi v r q l : holds v phi = true -> equivalent_references phi r q -> points v r l -> points v q l.
Proof. intros H E P t; rewrite <- (P t); now apply E. Qed.

Lemma still_represented a b c : equivalent_states b c -> represented a b -> represented a c.
Proof.
  intros ([Path Cells Bits Ex Ins Init] & D & E) [Model All]; split; auto; intros v Hv.
  destruct (All v Hv) as (M & Da & Regs); assert (H := summary_path _ _ _ M); split; [|split; [congruence|]].
  - split; rewrite ?Path, ?Ins, ?Init; try apply M.
    + intros l; rewrite <- (Ex l v H); apply M.
    + intros l f T; apply (still_points _ _ _ _ _ H (Cells _)); now apply M.
    + intros u; rewrite <- (Bits u v H); apply M.
  - revert Regs E; apply registers_compose.
    + intros l r q [] ?; eauto using still_points.
    + intros x g h -> G; now apply G.
Qed.

Lemma cell_replaced b u r : equivalent_references (path (store b)) (cells (store b) u) r -> equivalent_states b (with_cell b u r).
Proof.
  intros E; split; [|split; [reflexivity | now apply registers_refl]].
  split; try easy. intros w; simpl; unfold put; now destruct (place_eq w u) as [-> |].
Qed.

Lemma guard_replaced (b : summary_state) u before g h l after :
  cells (store b) u = before ++ (g, l) :: after -> equivalent_under (path (store b)) g h ->
  equivalent_states b (with_cell b u (before ++ (h, l) :: after)).
Proof.
  intros C E; apply cell_replaced; rewrite C; intros v t H.
  now rewrite !may_app, (may_app v [(g, l)] after), (may_app v [(h, l)] after), !may_one, (E v H).
Qed.

Section Simplified.
  Context (sat : guard -> bool) (Hsat : decides sat) (p : program) (limits : bounds).
  Notation lazy := (lazy sat p limits).

  Lemma refuted_dropped b u : equivalent_states b (drop_refuted sat u b).
  Proof.
    apply cell_replaced; intros v l H; split; intros (g & I & G); exists g; split; auto.
    - now apply filter_In in I.
    - apply filter_In; split; auto. now apply (holds_may_hold v).
  Qed.

  Context (simplify : summary_state -> summary_state) (Hsimplify : forall b, equivalent_states b (simplify b)).
  Notation simplified := (simplified sat p limits simplify).

  Lemma simplified_path b v : holds v (path (store (simplify b))) = holds v (path (store b)).
  Proof. apply equivalent_path, Hsimplify. Qed.

  Lemma lazy_is_simplified a : reachable lazy p limits a -> exists b, simplified b /\ represented a b.
  Proof.
    induction 1 as [|a a' Ra (b & Rb & Rep) A]; [eexists; split; [constructor | now apply starts_represented]|].
    destruct (forward sat Hsat p limits a b a' Ra Rep A) as (c & ? & ?).
    exists (simplify c); eauto using simplified_step, still_represented.
  Qed.

  Lemma simplified_represents b v : simplified b -> holds v (path (store b)) = true ->
    exists a, reachable lazy p limits a /\ represented a b /\ lazy_holds v (store a).
  Proof.
    induction 1 as [|b c _ IH B]; [apply (summary_represents sat Hsat); constructor|].
    rewrite simplified_path; intros H; destruct (IH (path_earlier sat Hsat _ _ _ _ _ B H)) as (a & Ra & Rep & Ha).
    destruct (backward sat Hsat p limits a b c v Rep B Ha H) as (a' & ? & ? & ?).
    exists a'; split; [econstructor|]; eauto using still_represented.
  Qed.

  Lemma simplified_satisfiable b : simplified b -> exists v, holds v (path (store b)) = true.
  Proof.
    induction 1 as [|b c _ IH B]; [apply (summary_satisfiable sat Hsat p limits); constructor|].
    destruct (step_keeps _ _ _ _ _ _ (keeps_satisfiable sat Hsat p limits) IH B) as [v H]; exists v; now rewrite simplified_path.
  Qed.

  Lemma simplified_flows d : has_flow lazy p limits d <-> exists b, simplified b /\ ended b = true /\ decisions b = d.
  Proof.
    split.
    - intros (a & [Ra E] & <-); destruct (lazy_is_simplified a Ra) as (b & Rb & Rep); apply represented_alike in Rep as [].
      exists b; repeat split; congruence.
    - intros (b & Rb & E & <-); destruct (simplified_satisfiable b Rb) as [v H].
      destruct (simplified_represents b v Rb H) as (a & Ra & Rep & _); apply represented_alike in Rep as [].
      exists a; repeat split; congruence.
  Qed.
End Simplified.
