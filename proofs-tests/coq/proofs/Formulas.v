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
Lemma odd_b2z b : Z.odd (Z.b2z b) = b.
Proof. now destruct b. Qed.
Lemma in_range_zero f : in_range f 0 = 0%Z.
Proof. unfold in_range; now destruct (_ && _). Qed.

Section Eval.
  Context {A : Type} (t : A -> Z).
  Lemma eval_truth b : eval t (truth_value b) = b.
  Proof. now destruct b. Qed.
  Lemma eval_neg f : eval t (neg f) = negb (eval t f).
  Proof. now destruct f. Qed.
  Lemma eval_both f g : eval t (both f g) = eval t f && eval t g.
  Proof. destruct f, g; simpl; rewrite ?andb_true_r, ?andb_false_r; reflexivity. Qed.
  Lemma eval_either f g : eval t (either f g) = eval t f || eval t g.
  Proof. destruct f, g; simpl; rewrite ?orb_true_r, ?orb_false_r; reflexivity. Qed.
  Lemma eval_any {X} (each : X -> formula A) xs : eval t (any each xs) = true <-> exists x, In x xs /\ eval t (each x) = true.
  Proof.
    rewrite <- (existsb_exists (fun x => eval t (each x))).
    induction xs; simpl; [tauto|]. rewrite eval_either, !orb_true_iff; tauto.
  Qed.

  Lemma eval_compute f : eval t f = Z.odd (compute t f).
  Proof.
    induction f; auto; cbn [eval compute]; rewrite ?Z.odd_sub, ?Z.odd_mul, ?Z.odd_sub, <- ?IHf, <- ?IHf1, <- ?IHf2;
      now repeat destruct (eval t _).
  Qed.
  Lemma compute_truth b : compute t (truth_value b) = Z.b2z b.
  Proof. now destruct b. Qed.
  Lemma compute_numeral a : compute t (numeral a) = a.
  Proof. now destruct a as [|[]|]. Qed.
  Lemma compute_neg f : compute t (neg f) = compute t (Not f).
  Proof. now destruct f. Qed.
  Lemma compute_both f g : compute t (both f g) = compute t (And f g).
  Proof. destruct f, g; trivial; cbn [both compute]; lia. Qed.
  Lemma compute_either f g : compute t (either f g) = compute t (Or f g).
  Proof. destruct f, g; trivial; cbn [either compute]; lia. Qed.
  Lemma compute_if c f g : compute t (if_then_else c f g) = if eval t c then compute t f else compute t g.
  Proof. rewrite eval_compute; now destruct c. Qed.
  Lemma compute_applied op f g : compute t (applied op f g) = meaning op (compute t f) (compute t g).
  Proof. destruct f, g; trivial; apply compute_numeral. Qed.
End Eval.

Lemma compute_substitute {A B} (t : B -> Z) (s : A -> formula B) t' f :
  (forall a, compute t (s a) = t' a) -> compute t (substitute s f) = compute t' f.
Proof.
  intros H; induction f; cbn [substitute]; rewrite ?compute_neg, ?compute_both, ?compute_either, ?compute_applied, ?compute_if, ?eval_compute;
    cbn [compute]; now rewrite ?IHf, ?IHf1, ?IHf2, ?IHf3.
Qed.
Lemma same_truth {A B} (t : A -> Z) (t' : B -> Z) f g : compute t f = compute t' g -> eval t f = eval t' g.
Proof. rewrite !eval_compute; congruence. Qed.
Lemma eval_substitute {A B} (t : B -> Z) (s : A -> formula B) t' f :
  (forall a, compute t (s a) = t' a) -> eval t (substitute s f) = eval t' f.
Proof. auto using same_truth, compute_substitute. Qed.
Lemma compute_ext {A} (t t' : A -> Z) f : (forall a, t a = t' a) -> compute t f = compute t' f.
Proof. intros H; induction f; cbn [compute]; now rewrite ?IHf, ?IHf1, ?IHf2, ?IHf3. Qed.

Lemma holds_neg v f : holds v (neg f) = negb (holds v f). Proof. apply eval_neg. Qed.
Lemma holds_both v f g : holds v (both f g) = holds v f && holds v g. Proof. apply eval_both. Qed.
Lemma holds_either v f g : holds v (either f g) = holds v f || holds v g. Proof. apply eval_either. Qed.
Lemma holds_truth v b : holds v (truth_value b) = b. Proof. apply eval_truth. Qed.
Lemma holds_picks v u l : holds v (picks u l) = true <-> pick v u = l.
Proof. unfold holds; simpl; rewrite odd_b2z; apply same_location_true. Qed.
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

  Context (truth : valuation -> A -> Z) (Hsat : forall f, sat f = true <-> exists v, eval (truth v) f = true).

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
