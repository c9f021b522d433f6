(* SPDX-License-Identifier: Apache-2.0 *)
(** The lazy machine and another one step together, if the operations of their policies do. *)
From Heapsum Require Export LazyStores.

(** Each x that is [ok1] has a partner among ys, and each y that is [ok2] has one among xs. *)
Definition paired {X Y} (ok1 : X -> Prop) (ok2 : Y -> Prop) (M : X -> Y -> Prop) xs ys :=
  (forall x, In x xs -> ok1 x -> exists y, In y ys /\ M x y) /\ (forall y, In y ys -> ok2 y -> exists x, In x xs /\ M x y).

Lemma paired_one {X Y} ok1 ok2 (M : X -> Y -> Prop) x y : M x y -> paired ok1 ok2 M [x] [y].
Proof. intros H; split; intros ? [<- | []] _; eexists; simpl; eauto. Qed.

Section Weakening.
  Context {R1 B1 R2 B2 : Type} (refs refs' : R1 -> R2 -> Prop) (bools : B1 -> B2 -> Prop).
  Context (weaker : forall a b, refs a b -> refs' a b).

  Lemma values_weaken a b : values_match refs bools a b -> values_match refs' bools a b.
  Proof. destruct 1; constructor; auto. Qed.
  Lemma envs_weaken a b : envs_match refs bools a b -> envs_match refs' bools a b.
  Proof. intros H x; destruct (H x); constructor; auto using values_weaken. Qed.
  Lemma registers_weaken a b : registers_match refs bools a b -> registers_match refs' bools a b.
  Proof.
    destruct 1 as [? ? ? ? ? ? ? ? C E K]; constructor; auto using envs_weaken.
    - destruct C; constructor; auto using values_weaken.
    - induction K as [|? ? ? ? F]; constructor; auto. destruct F; constructor; auto using values_weaken, envs_weaken.
      induction H; constructor; auto using values_weaken.
  Qed.
End Weakening.

Lemma match_ended {R1 B1 S1 R2 B2 S2} refs bools (a : state R1 B1 S1) (b : state R2 B2 S2) :
  registers_match refs bools (regs a) (regs b) -> ended a = ended b.
Proof. unfold ended; destruct 1 as [? ? ? ? ? ? ? ? []]; reflexivity. Qed.

Section Lockstep.
  Context (sat : guard -> bool) (p : program) (limits : bounds) {R B S : Type} (Q : policy R B S).
  Context (truth : place -> bool) (stands : location -> R -> Prop) (is : B -> bool) (W : lazy_store -> S -> Prop).
  Context (ok1 : lazy_store -> Prop) (ok2 : S -> Prop).
  Notation lazy := (lazy sat p limits).
  Notation refs s := (fun l r => there s l /\ stands l r).
  Notation bools := (fun x y => eval truth x = is y).
  Notation results := (paired (fun x => ok1 (fst x)) (fun y => ok2 (fst y))).

  Record operations_match : Prop := {
    op_certain : forall l, is_fixed l = true -> stands l (certain Q l);
    op_constant : forall b, is (constant Q b) = b;
    op_booleans : forall x y, is (same_boolean Q x y) = eqb (is x) (is y);
    op_references : forall s t a b r q, W s t -> there s a -> there s b -> stands a r -> stands b q ->
      is (same_reference Q r q) = same_location a b;
    op_decide : forall s t b c, W s t -> eval truth b = is c ->
      results (fun x y => W (fst x) (fst y) /\ snd x = is c /\ snd y = is c) (decide lazy s b) (decide Q t c);
    op_read : forall s t l r f, W s t -> there s l -> stands l r -> l <> Null ->
      results (fun x y => W (fst x) (fst y) /\ values_match (refs (fst x)) bools (snd x) (snd y)) (read lazy s l f) (read Q t r f);
    op_write : forall s t l r f x y, W s t -> there s l -> stands l r -> l <> Null -> values_match (refs s) bools x y ->
      W (write lazy s l f x) (write Q t r f y);
    ok1_earlier : forall s t, refines s t -> ok1 t -> ok1 s;
    ok2_earlier : forall s, keeps Q (fun t => ok2 t -> ok2 s)
  }.
  Context (Hops : operations_match).

  Inductive effects_match (s : lazy_store) : effect location (formula place) -> effect R B -> Prop :=
  | match_go c d : registers_match (refs s) bools c d -> effects_match s (Go c) (Go d)
  | match_decide kind b c y1 n1 y2 n2 :
      eval truth b = is c -> (is c = true -> effects_match s y1 y2) -> (is c = false -> effects_match s n1 n2) ->
      effects_match s (Decide kind b y1 n1) (Decide kind c y2 n2)
  | match_reads l r f c d : there s l -> stands l r -> l <> Null -> registers_match (refs s) bools c d ->
      effects_match s (Read l f c) (Read r f d)
  | match_writes l r f x y c d : there s l -> stands l r -> l <> Null -> values_match (refs s) bools x y ->
      registers_match (refs s) bools c d -> effects_match s (Write l f x c) (Write r f y d).

  Section Rules.
    Context (s : lazy_store) (t : S) (HW : W s t).

    Lemma fixed_matches l : is_fixed l = true -> there s l /\ stands l (certain Q l).
    Proof. split; [now left | now apply Hops]. Qed.

    Lemma constant_matches b : eval truth (truth_value b) = is (constant Q b).
    Proof. now rewrite eval_truth, (op_constant Hops). Qed.

    Lemma bind_matches x v w (e1 : environment _ _) (e2 : environment R B) :
      values_match (refs s) bools v w -> envs_match (refs s) bools e1 e2 ->
      envs_match (refs s) bools (fun y => if y =? x then Some v else e1 y) (fun y => if y =? x then Some w else e2 y).
    Proof. intros V E y; destruct (y =? x); [now constructor | apply E]. Qed.

    Lemma arguments_match vs ws : Forall2 (values_match (refs s) bools) vs ws -> envs_match (refs s) bools (nth_error vs) (nth_error ws).
    Proof. induction 1; intros [|n]; simpl; auto; now constructor. Qed.

    Local Ltac go :=
      repeat first [ assumption | now apply fixed_matches | apply (constant_matches true) | apply (constant_matches false)
                   | apply constant_matches | apply bind_matches | apply arguments_match | apply Forall2_app
                   | apply match_go | apply match_registers | apply Forall2_cons | apply Forall2_nil
                   | lazymatch goal with
                     | |- controls_match _ _ _ _ => constructor
                     | |- frames_match _ _ _ _ => constructor
                     | |- values_match _ _ _ _ => constructor
                     end ].

    Lemma dereference_matches l r c d e1 e2 : there s l -> stands l r -> registers_match (refs s) bools c d ->
      (l <> Null -> effects_match s e1 e2) -> effects_match s (dereference lazy l c e1) (dereference Q r d e2).
    Proof.
      intros T P [] E; destruct (fixed_matches Null eq_refl) as [T0 P0].
      assert (N := op_references Hops _ _ _ _ _ _ HW T T0 P P0).
      constructor; rewrite N; [apply eval_truth | intros _; go | rewrite same_location_false; auto].
    Qed.

    Lemma evaluate_matches e c d : registers_match (refs s) bools c d -> effects_match s (evaluate lazy e c) (evaluate Q e d).
    Proof.
      intros [c1 c2 e1 e2 k1 k2 calls n C E K]; destruct e; simpl; try solve [go].
      - unfold ceks_variable; simpl; destruct (E x); go.
      - destruct es as [|? []]; go.
      - destruct (fixed_matches Arguments eq_refl); constructor; go; easy.
    Qed.

    Lemma resume_matches k j v w c d :
      frames_match (refs s) bools k j -> values_match (refs s) bools v w -> registers_match (refs s) bools c d ->
      effects_match s (resume lazy p limits k v c) (resume Q p limits j w d).
    Proof.
      intros F V [c1 c2 e1 e2 k1 k2 calls n C E K]; destruct F as [| | | |v0 w0 V0| | |m vs ws rest A|rest|]; simpl; try solve [go].
      - destruct V as [l r [T P] | ]; simpl; [|go]. apply dereference_matches; go. constructor; go.
      - unfold common_write_null; simpl; destruct (E x) as [|? ? [l r [T P] |]]; try solve [go].
        apply dereference_matches; go. constructor; go.
      - destruct V0 as [l r [T P] | x y X], V as [l' r' [T' P'] | x' y' X']; simpl; try solve [go].
        + constructor; [| intros _; go ..]. simpl; now rewrite eval_truth, (op_references Hops _ _ _ _ _ _ HW T T' P P').
        + go. simpl; now rewrite eval_equivalent, (op_booleans Hops), X, X'.
      - destruct V; simpl; [go|]. constructor; [assumption | intros _; go ..].
      - destruct rest; [|go].
        assert (All : Forall2 (values_match (refs s) bools) (vs ++ [v]) (ws ++ [w])) by go.
        revert All; generalize (vs ++ [v]), (ws ++ [w]); intros xs ys All; assert (Env := arguments_match _ _ All).
        destruct All as [|? ? ? ? [l r [T P] |]]; simpl; try solve [go].
        apply dereference_matches; go. intros _; unfold ceks_invoke_cut, ceks_invoke; simpl.
        destruct (unwind limits <=? _); [go|]. destruct (nth_error (bodies p) m); go.
      - destruct rest as [|? []]; go.
    Qed.

    Lemma rule_matches c d : registers_match (refs s) bools c d ->
      match rule lazy p limits c, rule Q p limits d with
      | Some e1, Some e2 => effects_match s e1 e2
      | None, None => True
      | _, _ => False
      end.
    Proof.
      intros M; pose proof M as [c1 c2 e1 e2 k1 k2 calls n C E K]; unfold rule; simpl; destruct C; auto.
      - apply evaluate_matches; go.
      - destruct K; [go | apply resume_matches; go].
    Qed.
  End Rules.

  Definition in_lockstep (a : lazy_state) (b : state R B S) :=
    W (store a) (store b) /\ decisions a = decisions b /\ registers_match (refs (store a)) bools (regs a) (regs b).
  Notation successors := (paired (fun a => ok1 (store a)) (fun b => ok2 (store b)) in_lockstep).

  Lemma later s s' c d : refines s s' -> registers_match (refs s) bools c d -> registers_match (refs s') bools c d.
  Proof. intros H; apply registers_weaken; intros ? ? []; eauto using refines_there. Qed.

  Lemma perform_matches s0 e1 e2 : effects_match s0 e1 e2 ->
    forall s t h, refines s0 s -> W s t -> successors (perform lazy e1 s h) (perform Q e2 t h).
  Proof.
    destruct (keeps_refines sat p limits s0) as (Kd & Kr & Kw).
    induction 1 as [c d M | kind b c y1 n1 y2 n2 E _ IHy _ IHn | l r f c d T P N M | l r f x y c d T P N V M];
      intros s t h L HW; cbn [perform].
    - apply paired_one; repeat split; simpl; eauto using later.
    - destruct (op_decide Hops _ _ _ _ HW E) as [F G].
      assert (IH : forall s t h, refines s0 s -> W s t ->
                successors (perform lazy (if is c then y1 else n1) s h) (perform Q (if is c then y2 else n2) t h))
        by (destruct (is c); auto).
      split; intros z I O; apply in_flat_map in I as (side & I & J).
      + destruct (F _ I) as (other & I' & W' & E1 & E2).
        { eapply (ok1_earlier Hops); [|exact O]. exact (perform_keeps lazy _ (keeps_refines _ _ _ _) _ _ _ _ (refines_refl _) J). }
        rewrite E1 in J; destruct (proj1 (IH _ _ _ (Kd _ _ _ L I) W') _ J O) as (z' & ? & ?).
        exists z'; split; auto. apply in_flat_map; exists other; now rewrite E2.
      + destruct (G _ I) as (other & I' & W' & E1 & E2).
        { revert O; eapply (perform_keeps Q _ (ok2_earlier Hops (fst side))); eauto. }
        rewrite E2 in J; destruct (proj2 (IH _ _ _ (Kd _ _ _ L I') W') _ J O) as (z' & ? & ?).
        exists z'; split; auto. apply in_flat_map; exists other; now rewrite E1.
    - destruct (op_read Hops _ _ _ _ f HW (refines_there _ _ _ L T) P N) as [F G].
      split; intros z I O; apply in_map_iff in I as (x & <- & I);
        [destruct (F _ I O) as (y & J & ? & ?) | rename I into J; destruct (G _ J O) as (y & I & ? & ?)];
        (eexists; split; [apply in_map; eassumption|]); repeat split; auto; simpl;
        destruct (later _ _ _ _ (Kr _ _ _ _ L I) M); repeat constructor; auto.
    - apply paired_one; repeat split; cbn [store regs]; [|eapply later; eauto].
      apply Hops; eauto using refines_there. revert V; apply values_weaken; intros ? ? []; eauto using refines_there.
  Qed.

  Theorem lockstep a b : in_lockstep a b -> successors (step lazy p limits a) (step Q p limits b).
  Proof.
    intros (HW & D & M); apply (rule_matches _ _ HW) in M; unfold step; rewrite D.
    destruct (rule lazy p limits (regs a)), (rule Q p limits (regs b)); try easy.
    eauto using perform_matches, refines_refl.
  Qed.

  Context (Hstart : W (initial lazy) (initial Q)) (Hthis : stands (this_of p) (certain Q (this_of p))).

  Lemma lockstep_start : in_lockstep (start lazy p) (start Q p).
  Proof.
    split; [exact Hstart | split; [reflexivity|]]; constructor; [destruct (nth_error _ _); constructor | | constructor].
    apply arguments_match; constructor; constructor; split; auto. right; now left.
  Qed.

  Lemma lazy_has_partner a : reachable lazy p limits a -> ok1 (store a) -> exists b, reachable Q p limits b /\ in_lockstep a b.
  Proof.
    induction 1 as [|a a' _ IH I]; intros O; [eexists; split; [constructor | apply lockstep_start]|].
    destruct IH as (b & Rb & M).
    { eapply (ok1_earlier Hops); [|exact O]. exact (step_keeps lazy _ _ _ _ _ (keeps_refines _ _ _ _) (refines_refl _) I). }
    destruct (proj1 (lockstep _ _ M) _ I O) as (b' & ? & ?); exists b'; split; auto. econstructor; eauto.
  Qed.

  Lemma other_has_partner b : reachable Q p limits b -> ok2 (store b) -> exists a, reachable lazy p limits a /\ in_lockstep a b.
  Proof.
    induction 1 as [|b b' _ IH I]; intros O; [eexists; split; [constructor | apply lockstep_start]|].
    destruct IH as (a & Ra & M).
    { revert O; eapply (step_keeps Q p limits _ _ _ (ok2_earlier Hops (store b))); eauto. }
    destruct (proj2 (lockstep _ _ M) _ I O) as (a' & ? & ?); exists a'; split; auto. econstructor; eauto.
  Qed.
End Lockstep.
