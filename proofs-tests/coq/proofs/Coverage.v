(* SPDX-License-Identifier: Apache-2.0 *)
(** Inputs of any size. A lazy path follows the input until k leaves an object out, and its summary path records that. *)
From Heapsum Require Export Exactness.

Section Unwind.
  Context (p : program) (limits wider : bounds) (Hwider : unwind limits <= unwind wider) (input : heap).
  Notation concrete := (concrete input).

  Definition survives (e e' : effect location Z) :=
    forall h d b, control (regs b) <> Failed Cut -> In b (perform concrete e h d) -> In b (perform concrete e' h d).

  Lemma cut_survives n c e : survives (if unwind limits <=? n then fails Cut c else e) (if unwind wider <=? n then fails Cut c else e).
  Proof.
    intros h d b N; destruct (unwind limits <=? _) eqn:E; [now intros [<- | []]|].
    apply Nat.leb_gt in E; now rewrite leb_correct_conv by lia.
  Qed.

  Lemma decision_survives kind x y n y' n' : survives y y' -> survives n n' -> survives (Decide kind x y n) (Decide kind x y' n').
  Proof. intros Y N h d b; simpl; rewrite !app_nil_r; destruct (Z.odd x); auto. Qed.

  Lemma resume_survives k v c : survives (resume concrete p limits k v c) (resume concrete p wider k v c).
  Proof.
    assert (Same : forall e, survives e e) by now intros e h d b.
    destruct k as [| | | | | | |m vs []| | | | | | | | | | | | | | | | | | |]; try apply Same; cbn [resume].
    - destruct m as [| |table]; [apply cut_survives | ..]; destruct (vs ++ [v]) as [|[r|] ?]; try apply Same;
        apply decision_survives; auto; [apply cut_survives|].
      induction table as [|[]]; [apply Same | apply decision_survives; [apply cut_survives | auto]].
    - destruct v; [apply Same | apply decision_survives; [apply cut_survives | auto]].
  Qed.

  Lemma step_wider a b : control (regs b) <> Failed Cut -> In b (step concrete p limits a) -> In b (step concrete p wider a).
  Proof. unfold step, rule; destruct (control (regs a)), (kont (regs a)); auto. apply resume_survives. Qed.

  Lemma reachable_wider c : reachable concrete p limits c -> control (regs c) <> Failed Cut -> reachable concrete p wider c.
  Proof.
    induction 1 as [|a b _ IH I]; intros N; [constructor|]. apply leads_step with a; [apply IH | now apply step_wider].
    intros E; unfold step, rule in I; now rewrite E in I.
  Qed.

  (** A concrete run that matches a path without a failure is not cut. *)
  Lemma ends_well {R B S} refs nums (b : state R B S) c : final concrete p limits c ->
    controls_match refs nums (control (regs b)) (control (regs c)) -> returns b || is_excluded b = true ->
    final concrete p wider c /\ returns c = returns b /\ is_excluded c = is_excluded b.
  Proof.
    unfold returns, is_excluded; intros [Rc Ec] O Well; repeat split; auto; [apply reachable_wider; auto | ..]; destruct O as [| | |[]|]; easy.
  Qed.
End Unwind.

Section Coverage.
  Context (sat : guard -> bool) (Hsat : decides sat) (p : program) (limits : bounds).
  Notation lazy := (lazy sat p limits).
  Notation summary := (summary sat p limits).

  Lemma left_out_more us ws : incl us ws -> left_out limits us = true -> left_out limits ws = true.
  Proof. unfold left_out; rewrite !existsb_exists; intros H (u & ? & ?); eauto. Qed.

  Section Following.
    Context (input : heap) (Htyped : well_typed input).

    Definition follows (s : lazy_store) := fits input s \/ left_out limits (map fst (choices s)) = true.

    Lemma decide_follows s b : follows s -> exists x, In x (decide lazy s b) /\ follows (fst x).
    Proof.
      intros [[A B] | L].
      - destruct (sides_complete _ symbol (sat_symbols_decides sat Hsat) _ b (valuation_of input s) A) as (g & I & G).
        eexists; split; [apply in_map, I | left; now split].
      - simpl; unfold lazy_decide; destruct (sides_cases (sat_symbols sat) (condition s) b) as [[_ ->] | [[_ ->] | ->]];
          repeat destruct (sat_symbols _ _); (eexists; split; [now left | now right]).
    Qed.

    Lemma offer_follows s l f : follows s -> exists t new, offers limits s l f t new /\ follows (fst (choose s (l, f) t new)).
    Proof.
      intros [F | L]; [destruct (negb (has_room limits l) && has_classes f) eqn:Room|].
      - exists Null, []; split; [now left | right]. simpl; now rewrite Room.
      - destruct (fitting_offer limits input s l f Htyped F) as (t & new & ? & ?); [|exists t, new; split; [easy | now left]].
        intros _ H; now rewrite H, andb_true_r, negb_false_iff in Room.
      - exists Null, []; split; [now left | right]. revert L; apply left_out_more, incl_tl, incl_refl.
    Qed.

    Lemma read_follows s l f : follows s -> exists x, In x (lazy_read limits s l f) /\ follows (fst x).
    Proof.
      intros F; unfold lazy_read; destruct (field_class f); [destruct (fields s (l, f))|]; try (eexists; split; [now left | exact F]).
      destruct (offer_follows s l f F) as (t & new & O & G); eexists; split; [apply in_map, in_initialise; eauto | exact G].
    Qed.

    Lemma perform_follows e : forall s d, follows s -> exists a, In a (perform lazy e s d) /\ follows (store a).
    Proof.
      induction e as [c | kind b y IHy n IHn | l f c | l f x c | b l0 l1 c | b l f x c]; intros s d F; cbn [perform].
      - eexists; split; [now left | exact F].
      - destruct (decide_follows s b F) as ([t side] & I & G).
        assert (exists a, In a (perform lazy (if side then y else n) t ((kind, side) :: d)) /\ follows (store a)) as (a & ? & ?)
          by (destruct side; auto).
        exists a; split; auto. apply in_flat_map; now exists (t, side).
      - destruct (read_follows s l f F) as (x & I & G); eexists; split; [apply in_map, I | exact G].
      - eexists; split; [now left | destruct x; exact F].
      - destruct (decide_follows s b F) as (x & I & G); eexists; split; [apply in_map, in_map, I | exact G].
      - destruct x; [|eexists; split; [now left | exact F]].
        destruct (decide_follows s b F) as ([t side] & I & G); eexists; split; [apply in_map, in_map, I | now destruct side].
    Qed.

    Lemma step_follows a : follows (store a) -> ended a = false -> exists a', In a' (step lazy p limits a) /\ follows (store a').
    Proof.
      unfold ended, step, rule; intros F; destruct (control (regs a)), (kont (regs a)); try discriminate; auto using perform_follows.
    Qed.

    Definition followed b := exists a, reachable lazy p limits a /\ represented a b /\ follows (store a).

    Lemma start_followed : followed (start summary p).
    Proof. exists (start lazy p); split; [constructor | split; [now apply starts_represented | left; eapply h_fits, initial_heaps]]. Qed.

    Lemma step_followed b : followed b -> ended b = false -> exists b', In b' (step summary p limits b) /\ followed b'.
    Proof.
      intros (a & Ra & Rep & F); rewrite <- (proj2 (represented_alike _ _ Rep)); intros E.
      destruct (step_follows a F E) as (a' & A & G), (forward sat Hsat p limits a b a' Ra Rep A) as (b' & ? & ?).
      exists b'; split; auto. exists a'; split; auto. econstructor; eauto.
    Qed.
  End Following.

  Lemma input_covered fuel paths input : explore summary p limits fuel [start summary p] [] = Some paths ->
    (forall b, In b paths -> left_out limits (initialised (store b)) = false) -> well_typed input ->
    exists b, In b paths /\ final summary p limits b /\ satisfies input b.
  Proof.
    intros E Whole Ty.
    destruct (explore_follows _ _ _ _ (step_followed input Ty) _ _ _ _ E _ (or_introl (in_eq _ _)) (start_followed input))
      as (b & I & a & Ra & Rep & F).
    exists b; split; [exact I | split].
    - now apply (explore_finds _ _ _ _ _ _ _ E) in I as [[] | (s & [<- | []] & ?)].
    - destruct F as [F | L]; [now apply (fitting_satisfies sat Hsat p limits input a)|].
      destruct Rep as [[v H] All]; apply (left_out_more _ _ (all_initialised _ _ _ (proj1 (All v H)))) in L.
      now rewrite Whole in L.
  Qed.

  Lemma input_returns fuel paths input wider : explore summary p limits fuel [start summary p] [] = Some paths ->
    (forall b, In b paths -> left_out limits (initialised (store b)) = false /\ returns b = true) ->
    well_typed input -> unwind limits <= unwind wider -> exists c, final (concrete input) p wider c /\ returns c = true.
  Proof.
    intros E Safe Ty W; destruct (input_covered _ _ input E (fun b I => proj1 (Safe b I)) Ty) as (b & I & F & v & V).
    destruct (exact_sound sat Hsat p limits input b v F V) as (c & C & [_ O _ _]), (Safe b I) as [_ Well].
    destruct (ends_well p limits wider W input _ _ b c C O) as (? & ? & ?); [now rewrite Well | exists c; split; congruence].
  Qed.

  Lemma input_passes fuel paths input wider : explore summary p limits fuel [start summary p] [] = Some paths ->
    (forall b, In b paths -> left_out limits (initialised (store b)) = false /\ returns b || is_excluded b = true) ->
    well_typed input -> unwind limits <= unwind wider -> exists c, final (concrete input) p wider c /\ returns c || is_excluded c = true.
  Proof.
    intros E Safe Ty W; destruct (input_covered _ _ input E (fun b I => proj1 (Safe b I)) Ty) as (b & I & F & v & V).
    destruct (exact_sound sat Hsat p limits input b v F V) as (c & C & [_ O _ _]), (Safe b I) as [_ Well].
    destruct (ends_well p limits wider W input _ _ b c C O) as (? & ? & ?); auto. exists c; split; congruence.
  Qed.

  Lemma nothing_left_out us : bound_k limits = Unlimited -> left_out limits us = false.
  Proof. intros K; unfold left_out, has_room; rewrite K; now induction us. Qed.

  Lemma all_within input : bound_k limits = Unlimited -> within input p (bound_k limits).
  Proof. now intros -> l. Qed.

  Lemma unlimited_is_complete : bound_k limits = Unlimited ->
    (forall b : summary_state, left_out limits (initialised (store b)) = false) /\
    forall input c, well_typed input -> final (concrete input) p limits c -> exists b, final summary p limits b /\ satisfies input b.
  Proof. intros K; split; eauto using nothing_left_out, exact_complete, all_within. Qed.
End Coverage.
