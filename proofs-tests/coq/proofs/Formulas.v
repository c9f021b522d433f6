(* SPDX-License-Identifier: Apache-2.0 *)
(** The meaning of the connectives and of the sides of a decision. *)
From Heapsum Require Export Formula.
From Coq Require Export Lia.

Lemma same_location_true a b : same_location a b = true <-> a = b.
Proof. unfold same_location; destruct (location_eq a b); intuition congruence. Qed.
Lemma same_location_false a b : same_location a b = false <-> a <> b.
Proof. unfold same_location; destruct (location_eq a b); intuition congruence. Qed.
Lemma put_same {A} (m : place -> A) u x : put m u x u = x.
Proof. unfold put; destruct (place_eq u u); congruence. Qed.
Lemma put_other {A} (m : place -> A) u w x : w <> u -> put m u x w = m w.
Proof. unfold put; destruct (place_eq w u); congruence. Qed.

Section Eval.
  Context {A : Type} (t : A -> bool).
  Lemma eval_truth b : eval t (truth_value b) = b.
  Proof. now destruct b. Qed.
  Lemma eval_neg f : eval t (neg f) = negb (eval t f).
  Proof. now destruct f. Qed.
  Lemma eval_both f g : eval t (both f g) = eval t f && eval t g.
  Proof. destruct f, g; simpl; rewrite ?andb_true_r, ?andb_false_r; reflexivity. Qed.
  Lemma eval_either f g : eval t (either f g) = eval t f || eval t g.
  Proof. destruct f, g; simpl; rewrite ?orb_true_r, ?orb_false_r; reflexivity. Qed.
  Lemma eval_if c f g : eval t (if_then_else c f g) = if eval t c then eval t f else eval t g.
  Proof. unfold if_then_else; rewrite eval_either, !eval_both, eval_neg; destruct (eval t c), (eval t f); reflexivity. Qed.
  Lemma eval_equivalent f g : eval t (equivalent f g) = eqb (eval t f) (eval t g).
  Proof. unfold equivalent; rewrite eval_if, eval_neg; destruct (eval t f), (eval t g); reflexivity. Qed.
  Lemma eval_any {X} (each : X -> formula A) xs : eval t (any each xs) = true <-> exists x, In x xs /\ eval t (each x) = true.
  Proof.
    rewrite <- (existsb_exists (fun x => eval t (each x))).
    induction xs; simpl; [tauto|]. rewrite eval_either, !orb_true_iff; tauto.
  Qed.
End Eval.

Lemma eval_substitute {A B} (t : B -> bool) (s : A -> formula B) t' f :
  (forall a, eval t (s a) = t' a) -> eval t (substitute s f) = eval t' f.
Proof. intros H; induction f; simpl; rewrite ?eval_neg, ?eval_both, ?eval_either; congruence. Qed.
Lemma eval_ext {A} (t t' : A -> bool) f : (forall a, t a = t' a) -> eval t f = eval t' f.
Proof. intros H; induction f; simpl; congruence. Qed.

Lemma holds_neg v f : holds v (neg f) = negb (holds v f). Proof. apply eval_neg. Qed.
Lemma holds_both v f g : holds v (both f g) = holds v f && holds v g. Proof. apply eval_both. Qed.
Lemma holds_either v f g : holds v (either f g) = holds v f || holds v g. Proof. apply eval_either. Qed.
Lemma holds_truth v b : holds v (truth_value b) = b. Proof. apply eval_truth. Qed.
Lemma holds_picks v u l : holds v (picks u l) = true <-> pick v u = l. Proof. apply same_location_true. Qed.
Lemma holds_any {X} v (each : X -> guard) xs : holds v (any each xs) = true <-> exists x, In x xs /\ holds v (each x) = true.
Proof. apply eval_any. Qed.

Section Sides.
  Context {A : Type} (sat : formula A -> bool).

  Lemma sides_cases path b :
    (b = Yes /\ sides sat path b = [(path, true)]) \/ (b = No /\ sides sat path b = [(path, false)]) \/
    sides sat path b = if sat (both path b)
      then if sat (both path (neg b)) then [(both path b, true); (both path (neg b), false)] else [(path, true)]
      else [(path, false)].
  Proof. destruct b; auto. Qed.

  Local Ltac by_cases path b :=
    destruct (sides_cases path b) as [[-> ->] | [[-> ->] | ->]];
    [| | destruct (sat (both path b)) eqn:Hyes; [destruct (sat (both path (neg b))) eqn:Hno|]].

  Lemma sides_unique path b p q x : In (p, x) (sides sat path b) -> In (q, x) (sides sat path b) -> p = q.
  Proof. by_cases path b; cbn [In]; intuition congruence. Qed.

  Lemma sides_stronger path b p x t : In (p, x) (sides sat path b) -> eval t p = true -> eval t path = true.
  Proof.
    by_cases path b; cbn [In]; intros H; decompose [or] H; try tauto;
      match goal with E : (_, _) = _ |- _ => injection E as <- <- end; rewrite ?eval_both, ?andb_true_iff; tauto.
  Qed.

  Context (truth : valuation -> A -> bool) (Hsat : forall f, sat f = true <-> exists v, eval (truth v) f = true).

  Lemma refuted path b v : sat (both path b) = false -> eval (truth v) path = true -> eval (truth v) b = false.
  Proof.
    intros H Hp; destruct (eval (truth v) b) eqn:E; auto.
    rewrite <- H; symmetry; apply Hsat; exists v; now rewrite eval_both, Hp, E.
  Qed.

  Lemma sides_complete path b v : eval (truth v) path = true ->
    exists p, In (p, eval (truth v) b) (sides sat path b) /\ eval (truth v) p = true.
  Proof.
    intros Hp; by_cases path b; try (exists path; simpl; now auto).
    - destruct (eval (truth v) b) eqn:E; [exists (both path b) | exists (both path (neg b))];
        rewrite eval_both, ?eval_neg, Hp, E; cbn [In]; auto.
    - apply refuted with (v := v) in Hno; auto. rewrite eval_neg in Hno; apply negb_false_iff in Hno as ->.
      exists path; simpl; auto.
    - rewrite (refuted _ _ _ Hyes Hp); exists path; simpl; auto.
  Qed.

  Lemma sides_sound path b p x v : In (p, x) (sides sat path b) -> eval (truth v) p = true -> x = eval (truth v) b.
  Proof.
    by_cases path b; cbn [In]; intros H; decompose [or] H; try tauto;
      match goal with E : (_, _) = _ |- _ => injection E as <- <- end; auto; intros Hp.
    - rewrite eval_both in Hp; now apply andb_true_iff in Hp as [_ ->].
    - rewrite eval_both, eval_neg in Hp; apply andb_true_iff in Hp as [_ Hp]; now apply negb_true_iff in Hp.
    - apply refuted with (v := v) in Hno; auto. rewrite eval_neg in Hno; now apply negb_false_iff in Hno.
    - now rewrite (refuted _ _ _ Hyes Hp).
  Qed.

  Lemma sides_satisfiable path b p x :
    In (p, x) (sides sat path b) -> (exists v, eval (truth v) path = true) -> exists v, eval (truth v) p = true.
  Proof.
    by_cases path b; cbn [In]; intros H; decompose [or] H; try tauto;
      match goal with E : (_, _) = _ |- _ => injection E as <- <- end; auto; intros _; now apply Hsat.
  Qed.
End Sides.
