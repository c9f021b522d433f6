(* SPDX-License-Identifier: Apache-2.0 *)
(** Mutual exclusion and coverage, the bisimulation, and the control flows. *)
From Heapsum Require Export SummaryRules.

Lemma Forall2_in {X Y} (M : X -> Y -> Prop) xs ys y : Forall2 M xs ys -> In y ys -> exists x, M x y.
Proof. induction 1; intros []; subst; eauto. Qed.

Section Bisimulation.
  Context (sat : guard -> bool) (Hsat : decides sat) (p : program) (limits : bounds).
  Notation lazy := (lazy sat p limits).
  Notation summary := (summary sat p limits).

  Lemma steps_match v a b : states_match v a b ->
    paired (fun a => lazy_holds v (store a)) (fun b => holds v (path (store b)) = true) (states_match v)
           (step lazy p limits a) (step summary p limits b).
  Proof. exact (lockstep _ _ _ _ _ _ _ _ _ _ (summary_operations sat Hsat p limits v) a b). Qed.

  Lemma starts_represented : represented (start lazy p) (start summary p).
  Proof.
    split; [apply (reachable_consistent sat Hsat p limits); constructor|]. intros v _.
    exact (lockstep_start sat p limits summary _ (fun l r => points v r l) _ _ (initial_matches sat p limits v) (points_only _ _)).
  Qed.

  (** One model is enough: the decisions of the lazy successor select the summary successor. *)
  Lemma successors_represented v a b a' b' : represented a b -> In a' (step lazy p limits a) -> In b' (step summary p limits b) ->
    states_match v a' b' -> represented a' b'.
  Proof.
    intros [_ All] A B M; split; [exists v; apply M|]. intros w Hw.
    assert (L := step_keeps lazy _ _ _ _ _ (keeps_refines _ _ _ _) (refines_refl _) A).
    destruct (proj1 (steps_match w a b (All w (refines_holds _ _ _ L Hw))) a' A Hw) as (c & C & N).
    rewrite (step_unique summary p limits (summary_forks sat p limits) b b' c (decisions a')); auto.
    - destruct M as (_ & -> & _); apply extends_refl.
    - destruct N as (_ & -> & _); apply extends_refl.
  Qed.

  Lemma forward a b a' : reachable lazy p limits a -> represented a b -> In a' (step lazy p limits a) ->
    exists b', In b' (step summary p limits b) /\ represented a' b'.
  Proof.
    intros Ra Rep A; destruct (reachable_consistent sat Hsat p limits a') as [[v Hv] _]; [econstructor; eauto|].
    assert (L := step_keeps lazy _ _ _ _ _ (keeps_refines _ _ _ _) (refines_refl _) A).
    destruct (proj1 (steps_match v a b (proj2 Rep v (refines_holds _ _ _ L Hv))) a' A Hv) as (b' & B & M).
    eauto using successors_represented.
  Qed.

  Lemma backward a b b' v : represented a b -> In b' (step summary p limits b) ->
    lazy_holds v (store a) -> holds v (path (store b')) = true ->
    exists a', In a' (step lazy p limits a) /\ represented a' b' /\ lazy_holds v (store a').
  Proof.
    intros Rep B Ha Hb; destruct (proj2 (steps_match v a b (proj2 Rep v Ha)) b' B Hb) as (a' & A & M).
    exists a'; split; [|split; [|apply M]]; eauto using successors_represented.
  Qed.

  Lemma lazy_is_represented a : reachable lazy p limits a -> exists b, reachable summary p limits b /\ represented a b.
  Proof.
    induction 1 as [|a a' Ra (b & Rb & Rep) A]; [eexists; split; [constructor | apply starts_represented]|].
    destruct (forward a b a' Ra Rep A) as (b' & ? & ?); exists b'; split; auto; econstructor; eauto.
  Qed.

  Lemma path_earlier v b b' : In b' (step summary p limits b) -> holds v (path (store b')) = true -> holds v (path (store b)) = true.
  Proof.
    apply (step_keeps summary p limits _ b b' (ok2_earlier _ _ _ _ _ _ _ _ _ _ (summary_operations sat Hsat p limits v) (store b))); auto.
  Qed.

  Lemma summary_represents b v : reachable summary p limits b -> holds v (path (store b)) = true ->
    exists a, reachable lazy p limits a /\ represented a b /\ lazy_holds v (store a).
  Proof.
    induction 1 as [|b b' _ IH B]; intros H.
    - exists (start lazy p); split; [constructor | split; [apply starts_represented | now split]].
    - destruct (IH (path_earlier _ _ _ B H)) as (a & Ra & Rep & Ha).
      destruct (backward a b b' v Rep B Ha H) as (a' & ? & ?); exists a'; split; auto; econstructor; eauto.
  Qed.

  Lemma backward_exists b b' : reachable summary p limits b -> In b' (step summary p limits b) ->
    exists a a', reachable lazy p limits a /\ represented a b /\ In a' (step lazy p limits a) /\ represented a' b'.
  Proof.
    intros Rb B; destruct (summary_satisfiable sat Hsat p limits b') as [v H]; [econstructor; eauto|].
    destruct (summary_represents b v Rb (path_earlier _ _ _ B H)) as (a & Ra & Rep & Ha).
    destruct (backward a b b' v Rep B Ha H) as (a' & ? & ? & _); exists a, a'; auto.
  Qed.

  Lemma references_point b v r : reachable summary p limits b -> holds v (path (store b)) = true -> has_reference v b r ->
    exists l, points v r l /\ (l = Uninitialised \/ holds v (exists_under (store b) l) = true).
  Proof.
    intros Rb H Has; destruct (summary_represents b v Rb H) as (a & _ & [_ Rep] & Ha); destruct (Rep v Ha) as (M & _ & Regs).
    set (refs := fun l r => there (store a) l /\ points v r l) in *; set (nums := fun x y => _ = value_under v y) in *.
    set (goal := exists l, _).
    assert (Val : forall x, values_match refs nums x (Ref r) -> goal).
    { inversion 1 as [l ? [T P] |]; exists l; split; auto. right; now apply M. }
    assert (Env : forall e1 e2 x, envs_match refs nums e1 e2 -> e2 x = Some (Ref r) -> goal).
    { intros e1 e2 x E X; specialize (E x); rewrite X in E; inversion E; eauto. }
    assert (Ref_ : forall l, refs l r -> goal) by (intros l L; apply (Val (Ref l)); now constructor).
    assert (Exn : forall x, abrupts_match refs x (Thrown r) -> goal) by (inversion 1; eauto).
    unfold has_reference in Has; destruct Regs as [c1 c2 e1 e2 k1 k2 calls n C E K]; simpl in Has.
    destruct Has as [-> | [-> | [-> | [[x X] | [(k & I & F) | (l & f & X & <-)]]]]]; try (inversion C; now eauto); eauto.
    - destruct (Forall2_in _ _ _ _ K I) as [j J]; destruct J; simpl in F; try easy; try (subst; now eauto).
      + match goal with A : Forall2 _ _ _ |- _ => destruct (Forall2_in _ _ _ _ A F); eauto end.
      + destruct F; eauto.
      + destruct F; subst; eauto. match goal with X : slots_match _ _ _ _ |- _ => inversion X; eauto end.
    - exists (content (fields (store a) (l, f))); split; [now apply M, M|].
      destruct (fields (store a) (l, f)) eqn:F; auto. right; apply M, (closed_targets _ (lazy_closed _ _ _ M) _ _ F).
  Qed.

  Lemma represented_alike a b : represented a b -> decisions a = decisions b /\ ended a = ended b.
  Proof. intros [[v H] All]; destruct (All v H) as (_ & D & M); split; auto. exact (match_ended _ _ _ _ M). Qed.

  Lemma flows_agree d : has_flow lazy p limits d <-> has_flow summary p limits d.
  Proof.
    split; intros (s & [Rs E] & <-).
    - destruct (lazy_is_represented s Rs) as (b & Rb & Rep); apply represented_alike in Rep as [].
      exists b; repeat split; congruence.
    - destruct (summary_satisfiable sat Hsat p limits s Rs) as [v H].
      destruct (summary_represents s v Rs H) as (a & Ra & Rep & _); apply represented_alike in Rep as [].
      exists a; repeat split; congruence.
  Qed.

  Lemma one_final_state d : has_flow lazy p limits d -> exists! b, final summary p limits b /\ decisions b = d.
  Proof.
    intros H; apply flows_agree in H as (b & F & D); exists b; split; auto.
    intros c [G E]; apply (final_unique summary p limits (summary_forks sat p limits)); congruence.
  Qed.
End Bisimulation.
