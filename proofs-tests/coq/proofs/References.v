(* SPDX-License-Identifier: Apache-2.0 *)
(** The operations on guarded location sets, under a valuation. *)
From Heapsum Require Export Representation Formulas.

Section References.
  Context (v : valuation).
  Notation may := (may_point v).

  Lemma may_nil l : may [] l <-> False.
  Proof. split; [now intros (? & [] & _) | easy]. Qed.
  Lemma may_one g t l : may [(g, t)] l <-> holds v g = true /\ l = t.
  Proof. split; [now intros (? & [[= <- <-] | []] & ?) | intros [? ->]; exists g; simpl; auto]. Qed.
  Lemma may_app a b l : may (a ++ b) l <-> may a l \/ may b l.
  Proof.
    split; [intros (g & I & H); apply in_app_or in I as [|]; [left | right] | intros [(g & ? & ?) | (g & ? & ?)]];
      exists g; auto using in_or_app.
  Qed.
  Lemma may_map (each : location -> guard) ls l : may (map (fun t => (each t, t)) ls) l <-> In l ls /\ holds v (each l) = true.
  Proof.
    split; [intros (g & I & H); now apply in_map_iff in I as (t & [= <- <-] & I)|].
    intros []; exists (each l); split; auto. apply in_map_iff; eauto.
  Qed.
  Lemma may_strengthen r g l : may (strengthen r g) l <-> holds v g = true /\ may r l.
  Proof.
    split.
    - intros (h & I & H); apply in_map_iff in I as ([k t] & [= <- <-] & I).
      rewrite holds_both in H; apply andb_true_iff in H as []; split; auto; now exists k.
    - intros (G & k & I & H); exists (both g k); rewrite holds_both, G, H; split; auto. apply in_map_iff; now exists (k, l).
  Qed.
  Lemma may_without t r l : may (without t r) l <-> l <> t /\ may r l.
  Proof.
    unfold may_point, without; setoid_rewrite filter_In; simpl; setoid_rewrite negb_true_iff; setoid_rewrite same_location_false.
    split; [intros (g & [] & ?) | intros (? & g & ? & ?)]; eauto.
  Qed.
  Lemma holds_guard_of r l : holds v (guard_of r l) = true <-> may r l.
  Proof.
    unfold guard_of; rewrite holds_any; split.
    - intros ([g t] & I & H); simpl in H; destruct (location_eq t l) as [-> |]; [now exists g | easy].
    - intros (g & I & H); exists (g, l); simpl; now destruct (location_eq l l).
  Qed.
  Lemma may_joined r l : may (joined r) l <-> may r l.
  Proof.
    unfold joined; rewrite may_map, nodup_In, holds_guard_of; split; [easy|].
    intros H; split; auto. destruct H as (g & I & _); apply (in_map snd _ _ I).
  Qed.

  Lemma points_only l : points v (only l) l.
  Proof. intros t; unfold only; rewrite may_one; now split. Qed.
  Lemma points_settled r l : points v r l -> points v (settled r) l.
  Proof.
    destruct r as [|[g t] []]; auto; intros H.
    destruct (proj1 (may_one g t l) (proj2 (H l) eq_refl)) as [_ ->]; apply points_only.
  Qed.
  Lemma points_cell r l g t : points v r l -> In (g, t) r -> holds v g = true -> t = l.
  Proof. intros P I H; apply P; now exists g. Qed.
  Lemma points_some r l : points v r l -> may r l.
  Proof. intros P; now apply P. Qed.

  (** Of the cases of a reference, that of its target counts. *)
  Lemma holds_cases r l (each : location -> guard) :
    points v r l -> holds v (any (fun c => both (fst c) (each (snd c))) r) = holds v (each l).
  Proof.
    intros P; apply eq_true_iff_eq; rewrite holds_any; split.
    - intros ([g t] & I & H); simpl in H; rewrite holds_both in H; apply andb_true_iff in H as [G H].
      now rewrite <- (points_cell _ _ _ _ P I G).
    - intros H; destruct (points_some _ _ P) as (g & I & G); exists (g, l); simpl; now rewrite holds_both, G.
  Qed.

  Lemma holds_same_target r q a b : points v r a -> points v q b -> holds v (same_target r q) = same_location a b.
  Proof.
    intros A B; unfold same_target; rewrite (holds_cases _ _ (guard_of q) A).
    apply eq_true_iff_eq; now rewrite holds_guard_of, same_location_true, (B a).
  Qed.

  Lemma holds_class_guard r l t : points v r l -> holds v (class_guard r t) = admits t l.
  Proof. intros P; unfold class_guard; now rewrite (holds_cases _ _ (fun l => truth_value (admits t l)) P), holds_truth. Qed.

  Lemma selected_value s r l f : points v r l -> value_under v (primitive_value s r f) = value_under v (contents s (l, f)).
  Proof.
    intros P; generalize (fun g t => points_cell _ _ g t P), (points_some _ _ P); clear P; unfold value_under.
    induction r as [|[g t] r IH]; intros Only (k & I & K); [easy|]. simpl in *; rewrite compute_if; fold (holds v g).
    destruct (holds v g) eqn:G; [rewrite (Only g t); auto|]. apply IH; eauto. destruct I; [congruence | now exists k].
  Qed.

  Context (sat : guard -> bool) (Hsat : decides sat) (s : summary_store) (Hpath : holds v (path s) = true).

  Lemma holds_may_hold g : holds v g = true -> may_hold sat s g = true.
  Proof. intros H; apply Hsat; exists v; now rewrite holds_both, Hpath. Qed.

  Lemma points_live r l : points v r l -> points v (live sat s r) l.
  Proof.
    intros P; assert (J : points v (joined r) l) by (intros t; now rewrite may_joined).
    assert (F : points v (settled (filter (fun c => may_hold sat s (fst c)) (joined r))) l).
    { apply points_settled; intros t; rewrite <- (J t); split; intros (g & I & H); exists g; split; auto.
      - now apply filter_In in I.
      - apply filter_In; auto using holds_may_hold. }
    unfold live; destruct (joined r) as [|[g t] []]; auto. apply (points_settled _ _ J).
  Qed.

  Lemma points_objects r l : points v r l -> l <> Null -> points v (objects sat s r) l.
  Proof. intros P N; apply points_live; intros t; rewrite may_without, (P t); intuition congruence. Qed.

  Lemma points_value_set r l f t :
    points v r l -> points v (cells s (l, f)) t -> t <> Uninitialised -> points v (value_set sat s r f) t.
  Proof.
    intros P C N; apply points_live; intros x; split.
    - intros (g & I & H); apply in_flat_map in I as ([k m] & I & J); simpl in J.
      assert (M : may (strengthen (without Uninitialised (cells s (m, f))) k) x) by now exists g.
      rewrite may_strengthen, may_without in M; destruct M as (K & _ & M). rewrite (points_cell _ _ _ _ P I K) in M; now apply C.
    - intros ->; destruct (points_some _ _ P) as (k & I & K).
      assert (M : may (strengthen (without Uninitialised (cells s (l, f))) k) t)
        by (rewrite may_strengthen, may_without; auto using points_some).
      destruct M as (g & J & H); exists g; split; auto. apply in_flat_map; now exists (k, l).
  Qed.

  Lemma points_written r old g a b : points v r a -> points v old b ->
    points v (live sat s (strengthen r g ++ strengthen old (neg g))) (if holds v g then a else b).
  Proof.
    intros A B; apply points_live; intros t; rewrite may_app, !may_strengthen, holds_neg, (A t), (B t).
    destruct (holds v g); simpl; intuition congruence.
  Qed.
End References.
