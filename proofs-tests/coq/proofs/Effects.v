(* SPDX-License-Identifier: Apache-2.0 *)
(** The rules map related registers to related effects, for any relation that the operations on values keep. *)
From Heapsum Require Export LazyStores.

Section Weakening.
  Context {R1 B1 R2 B2 : Type} (refs refs' : R1 -> R2 -> Prop) (nums nums' : B1 -> B2 -> Prop).
  Context (weaker : forall a b, refs a b -> refs' a b) (weaker_nums : forall a b, nums a b -> nums' a b).

  Lemma values_weaken a b : values_match refs nums a b -> values_match refs' nums' a b.
  Proof. destruct 1; constructor; auto. Qed.
  Lemma slots_weaken a b : slots_match refs nums a b -> slots_match refs' nums' a b.
  Proof. destruct 1; constructor; auto using values_weaken. Qed.
  Lemma abrupts_weaken a b : abrupts_match refs a b -> abrupts_match refs' a b.
  Proof. destruct 1; constructor; auto. Qed.
  Lemma envs_weaken a b : envs_match refs nums a b -> envs_match refs' nums' a b.
  Proof. intros H x; apply slots_weaken, H. Qed.
  Lemma registers_weaken a b : registers_match refs nums a b -> registers_match refs' nums' a b.
  Proof.
    destruct 1 as [? ? ? ? ? ? ? ? C E K]; constructor; auto using envs_weaken.
    - destruct C; constructor; auto using values_weaken, abrupts_weaken.
    - induction K as [|? ? ? ? F]; constructor; auto. destruct F; constructor; auto using values_weaken, envs_weaken, slots_weaken, abrupts_weaken.
      induction H; constructor; auto using values_weaken.
  Qed.
End Weakening.

Lemma match_ended {R1 B1 S1 R2 B2 S2} refs nums (a : state R1 B1 S1) (b : state R2 B2 S2) :
  registers_match refs nums (regs a) (regs b) -> ended a = ended b.
Proof. unfold ended; destruct 1 as [? ? ? ? ? ? ? ? []]; reflexivity. Qed.

Section Effects.
  Context (sat : guard -> bool) (p : program) (limits : bounds) {R B S : Type} (Q : policy R B S).
  Context (refs : location -> R -> Prop) (nums tests : formula place -> B -> Prop).
  Notation lazy := (lazy sat p limits).

  (** [nums] relates the values of scalars, and [tests] only their truth. *)
  Inductive effects_match : effect location (formula place) -> effect R B -> Prop :=
  | match_go c d : registers_match refs nums c d -> effects_match (Go c) (Go d)
  | match_decide kind b c y1 n1 y2 n2 : tests b c -> effects_match y1 y2 -> (b <> Yes -> effects_match n1 n2) ->
      effects_match (Decide kind b y1 n1) (Decide kind c y2 n2)
  | match_reads l r f c d : refs l r -> l <> Null -> registers_match refs nums c d -> effects_match (Read l f c) (Read r f d)
  | match_writes l r f x y c d : refs l r -> l <> Null -> values_match refs nums x y -> registers_match refs nums c d ->
      effects_match (Write l f x c) (Write r f y d)
  | match_choose b g l0 l1 r0 r1 c d : tests b g -> refs l0 r0 -> refs l1 r1 -> registers_match refs nums c d ->
      effects_match (Choose b l0 l1 c) (Choose g r0 r1 d)
  | match_write_if b g l r f x y c d : tests b g -> refs l r -> l <> Null -> values_match refs nums x y -> registers_match refs nums c d ->
      effects_match (WriteIf b l f x c) (WriteIf g r f y d).

  Context (fixed_matches : forall l, is_fixed l = true -> refs l (certain Q l)).
  Context (constant_matches : forall b, nums (numeral b) (constant Q b)).
  Context (operators_match : forall op a b x y, nums a x -> nums b y -> nums (applied op a b) (operate Q op x y)).
  Context (references_match : forall a b r q, refs a r -> refs b q -> tests (truth_value (same_location a b)) (same_reference Q r q)).
  Context (classes_match : forall l r t, refs l r -> tests (truth_value (admits t l)) (passes Q r t)).
  Context (truths_match : forall a x, nums a x -> tests a x).
  Context (selects_match : forall b g a a' x x', nums b g -> nums a x -> nums a' x' -> nums (if_then_else b a a') (select Q g x x')).

  Lemma bind_matches x v w (e1 : environment _ _) (e2 : environment R B) :
    values_match refs nums v w -> envs_match refs nums e1 e2 ->
    envs_match refs nums (fun y => if y =? x then Some v else e1 y) (fun y => if y =? x then Some w else e2 y).
  Proof. intros V E y; destruct (y =? x); [now constructor | apply E]. Qed.

  Lemma arguments_match vs ws : Forall2 (values_match refs nums) vs ws -> envs_match refs nums (nth_error vs) (nth_error ws).
  Proof. induction 1; intros [|n]; simpl; auto; now constructor. Qed.

  Local Ltac go :=
    repeat first [ assumption
                 | lazymatch goal with
                   | |- _ <> _ -> _ => intro
                   | |- refs _ _ => now apply fixed_matches
                   | |- nums _ (constant _ ?a) => apply (constant_matches a)
                   | |- nums _ (literal _ ?n) => apply (constant_matches (Z.of_nat n))
                   | |- nums _ (select _ _ _ _) => apply selects_match
                   | |- nums _ _ => apply operators_match
                   | |- tests _ _ => first [apply references_match | apply classes_match | apply truths_match]
                   | |- envs_match _ _ _ _ => first [apply bind_matches | apply arguments_match]
                   | |- Forall2 _ (_ ++ _) _ => apply Forall2_app
                   | |- effects_match (dereference _ _ _ _) _ => fail
                   | |- effects_match (rechecked _ _ _ _) _ => fail
                   | |- _ <> Null => easy
                   | |- _ => constructor
                   end ].

  Lemma dereference_matches l r c d e1 e2 : refs l r -> registers_match refs nums c d ->
    (l <> Null -> effects_match e1 e2) -> effects_match (dereference lazy l c e1) (dereference Q r d e2).
  Proof.
    intros P [] E; constructor; [apply references_match; go | go |].
    intros N; apply E; now intros ->.
  Qed.

  Lemma rechecked_matches l r c d e1 e2 : refs l r -> registers_match refs nums c d ->
    (l <> Null -> effects_match e1 e2) -> effects_match (rechecked lazy l c e1) (rechecked Q r d e2).
  Proof.
    intros P [] E; constructor; [apply references_match; go | go |].
    intros N; apply E; now intros ->.
  Qed.

  Lemma details_match why i j m n rest c d : nums i j -> nums m n -> registers_match refs nums c d ->
    effects_match (write_details lazy p why i m rest c) (write_details Q p why j n rest d).
  Proof. intros I M []; destruct rest as [|[f []]]; go. Qed.

  Lemma raises_match why i j m n c d : nums i j -> nums m n -> registers_match refs nums c d ->
    effects_match (raises_with lazy p why i m c) (raises_with Q p why j n d).
  Proof. intros I M C; unfold raises_with; destruct (details _ _); [destruct C; go | now apply details_match]. Qed.

  Lemma evaluate_matches e c d : registers_match refs nums c d -> effects_match (evaluate lazy e c) (evaluate Q e d).
  Proof.
    intros [c1 c2 e1 e2 k1 k2 calls n C E K]; destruct e; simpl; try solve [go].
    - unfold ceks_variable; simpl; destruct (E x); go.
    - destruct es as [|? []]; go.
    - destruct finally; go.
  Qed.

  Lemma activate_matches m vs ws c d : Forall2 (values_match refs nums) vs ws -> registers_match refs nums c d ->
    effects_match (activate p limits m vs c) (activate p limits m ws d).
  Proof.
    intros A []; unfold activate, ceks_invoke_cut, ceks_invoke; simpl.
    destruct (unwind limits <=? _); [|destruct (nth_error (bodies p) m)]; go.
  Qed.

  Lemma invoke_matches m vs ws c d : Forall2 (values_match refs nums) vs ws -> registers_match refs nums c d ->
    effects_match (invoke lazy p limits m vs c) (invoke Q p limits m ws d).
  Proof.
    intros A M; assert (Act := fun m => activate_matches m _ _ _ _ A M); destruct m as [| |table]; [apply Act | ..].
    all: destruct M, A as [|? ? ? ? []]; simpl; try solve [go]; apply dereference_matches; auto; go.
    induction table as [|[]]; constructor; auto; go.
  Qed.

  Lemma resume_matches k j v w c d :
    frames_match refs nums k j -> values_match refs nums v w -> registers_match refs nums c d ->
    effects_match (resume lazy p limits k v c) (resume Q p limits j w d).
  Proof.
    intros F V [c1 c2 e1 e2 k1 k2 calls n C E K].
    destruct F as [| | | |op v0 w0 V0| | |m vs ws rest A|rest| | | | | | | |a l r i j x y L I X|a l r i j m L I| |b g x y G X|a l r i j m L I| | | | | |];
      cbn [resume]; try solve [go | destruct V; go].
    - destruct V; simpl; [apply dereference_matches|]; go.
    - unfold common_write_null; simpl; destruct x as [x|]; [destruct (E x) as [|? ? []]|]; try apply dereference_matches; go.
    - destruct op as [|o|[]|a|a x], V0, V; simpl; try destruct (divides o); try destruct (E x) as [|? ? []]; try apply dereference_matches; go.
    - destruct rest; [apply invoke_matches|]; go.
    - destruct rest as [|? []]; go.
    - destruct V, op; try solve [go]. constructor; [go .. | intros _; apply raises_match; go].
    - unfold ceks_loop_cut; destruct V, (unwind limits <=? _); go.
    - destruct V; [go|]. constructor; [go | | intros _; apply raises_match; go]. destruct X; simpl; destruct (element_type a); go.
    - destruct m; simpl; destruct (element_type a); go.
    - destruct V; [apply rechecked_matches|]; go.
    - destruct V, X; go.
    - destruct m; [|apply rechecked_matches]; go.
    - apply details_match; go.
  Qed.

  Lemma leave_matches k j x y c d : frames_match refs nums k j -> abrupts_match refs x y -> registers_match refs nums c d ->
    effects_match (leave lazy p k x c) (leave Q p j y d).
  Proof.
    intros F X []; destruct F; try solve [destruct X as [[] | |]; go].
    destruct handlers as [|[[cs ?] ?]], X as [| | why []]; try solve [go]; simpl; destruct (existsb _ _); go.
  Qed.

  Lemma uncaught_matches x y c d : abrupts_match refs x y -> registers_match refs nums c d ->
    effects_match (ceks_uncaught lazy p x c) (ceks_uncaught Q p y d).
  Proof. intros [] []; simpl; [go | induction (throwables _); constructor; auto; go | go]. Qed.

  Lemma rule_matches c d : registers_match refs nums c d ->
    match rule lazy p limits c, rule Q p limits d with
    | Some e1, Some e2 => effects_match e1 e2
    | None, None => True
    | _, _ => False
    end.
  Proof.
    intros M; pose proof M as [c1 c2 e1 e2 k1 k2 calls n C E K]; unfold rule; simpl; destruct C; auto.
    - apply evaluate_matches; go.
    - destruct K; [go | apply resume_matches; go].
    - destruct K; [apply uncaught_matches | apply leave_matches]; go.
  Qed.

  Lemma start_matches : refs (this_of p) (certain Q (this_of p)) -> registers_match refs nums (regs (start lazy p)) (regs (start Q p)).
  Proof.
    constructor; [destruct (nth_error _ _); constructor | | constructor]. apply arguments_match; now repeat constructor.
  Qed.
End Effects.
