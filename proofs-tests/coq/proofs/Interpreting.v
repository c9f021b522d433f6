(* SPDX-License-Identifier: Apache-2.0 *)
(** The concrete machine computes the result of the interpreter, under any continuation. *)
From Heapsum Require Import Interpreter Runs.
From Coq Require Import Lia Znat.

Section Interpreting.
  Context (p : program) (limits : bounds) (input : heap).
  Notation concrete := (concrete input).
  Notation leads := (leads concrete p limits).
  Notation registers_of e w k calls := (Registers e (locals w) k calls (made w)).

  (** The state leads to the error, or hands the value or the abrupt completion to k. *)
  Definition arrives (r : result) k calls (s : state location Z heap) : Prop :=
    match r with
    | Value v w => exists d, leads s (State (registers_of (Return v) w k calls) (memory w) d)
    | Abrupt x w => exists d, leads s (State (registers_of (Leave x) w k calls) (memory w) d)
    | Error why h => exists c, leads s c /\ control (regs c) = Failed why /\ store c = h
    | OutOfFuel => True
    end.
  Definition gives r k calls (e : effect location Z) h := forall d, exists s, In s (perform concrete e h d) /\ arrives r k calls s.

  Lemma arrives_earlier r k calls s t : leads s t -> arrives r k calls t -> arrives r k calls s.
  Proof.
    intros L; assert (T : forall u, leads t u -> leads s u) by (induction 1; eauto using leads_step).
    destruct r; [intros [] | intros [] | intros (? & ? & ?) |]; simpl; eauto.
  Qed.

  Lemma gives_go r k calls c h : gives r k calls (Go c) h <-> forall d, arrives r k calls (State c h d).
  Proof. split; intros H d; [now destruct (H d) as (? & [<- | []] & ?) | simpl; eauto]. Qed.

  Lemma gives_step r k calls c e h : rule concrete p limits c = Some e -> gives r k calls e h -> gives r k calls (Go c) h.
  Proof.
    intros E G; apply gives_go; intros d; destruct (G d) as (s & I & A); revert A; apply arrives_earlier.
    econstructor; [constructor|]. unfold step; simpl; now rewrite E.
  Qed.

  Lemma gives_decision r k calls kind b y n h : gives r k calls (if Z.odd b then y else n) h -> gives r k calls (Decide kind b y n) h.
  Proof. intros G d; simpl; rewrite app_nil_r; apply G. Qed.

  Lemma gives_then r next handle j inner k calls c h : gives r j inner (Go c) h ->
    (forall v w, gives (next v w) k calls (Go (registers_of (Return v) w j inner)) (memory w)) ->
    (forall x w, gives (handle x w) k calls (Go (registers_of (Leave x) w j inner)) (memory w)) ->
    gives (on_completion r next handle) k calls (Go c) h.
  Proof.
    rewrite !gives_go; intros G N H d; destruct r; try exact (G d); destruct (G d) as [d' L];
      apply (arrives_earlier _ _ _ _ _ L), gives_go; cbn [on_completion]; auto.
  Qed.

  (** An effect with one successor gives what its successor does. *)
  Lemma gives_after r k calls e h c g : (forall d, perform concrete e h d = [State c g d]) -> gives r k calls (Go c) g -> gives r k calls e h.
  Proof. intros E G d; rewrite E; apply G. Qed.

  Local Ltac performed := eapply gives_after; [reflexivity|].
  Local Ltac next := eapply gives_step; [reflexivity|].
  Local Ltac decision := apply gives_decision; cbn; unfold admits; cbn.
  Local Ltac finish := solve [intro; eexists; split; [now left|]; eexists; repeat first [apply leads_here | split]].

  Local Ltac passes_on := let x := fresh in intros x ?; destruct x as [[] | |]; next; finish.

  Section Arrays.
    Context (calls : list method) (k : list (frame location Z)).

    Lemma details_are_right why a b w x : gives (detailed_error p why a b w) k calls (raises_with concrete p why a b (registers_of x w k calls)) (memory w).
    Proof.
      unfold detailed_error, raises_with; destruct (details _ _) as [|first rest]; [finish|]. generalize (first :: rest); intros all; revert w x.
      induction all as [|[f d] all Rest]; intros w x; [finish|]. performed; next; apply (Rest (with_field _ f (Scalar _) w)).
    Qed.

    Lemma names_element i j : Z.odd (names concrete i j) = (i =? Z.of_nat j)%Z.
    Proof. cbn; now destruct (_ =? _)%Z. Qed.

    Lemma below_successor i j : ((0 <=? i) && (i <? Z.of_nat (S j)) = if i =? Z.of_nat j then true else (0 <=? i) && (i <? Z.of_nat j))%Z.
    Proof. destruct (Z.eqb_spec i (Z.of_nat j)), (Z.leb_spec 0 i), (Z.ltb_spec i (Z.of_nat j)), (Z.ltb_spec i (Z.of_nat (S j))); auto; lia. Qed.

    Definition is_element a (v : value location Z) := match element_type a, v with Classes _, Ref _ | Range _ _, Scalar _ => True | _, _ => False end.

    Lemma case_is_read a l i j v w r : same_location l Null = false -> is_element a v ->
      let content := concrete_read (memory w) l (element a j) in
      gives r k calls (Go (registers_of (Return (if (i =? Z.of_nat j)%Z then content else v)) w (ReadCases a l i j :: k) calls)) (memory w) ->
      gives r k calls (Go (registers_of (Return v) w (ReadCases a l i (S j) :: k) calls)) (memory w).
    Proof.
      cbv zeta; unfold is_element; intros N Kind G; next; unfold concrete_read, field_class in G; cbn [resume read_case element field_type] in *.
      destruct (element_type a) eqn:T, v; try easy; [performed; rewrite names_element; destruct (i =? _)%Z eqn:E|]; next; apply gives_decision;
        cbn [same_reference certain concrete fst snd]; rewrite ?N; performed; unfold concrete_read, field_class; cbn [element field_type]; rewrite T; next.
      1, 2: performed; now rewrite names_element, E.
      cbn [resume join_case select concrete snd]; rewrite names_element; now destruct (i =? _)%Z.
    Qed.

    Lemma cases_are_read a l i w : same_location l Null = false ->
      forall n v, is_element a v ->
      gives (Value (if (0 <=? i) && (i <? Z.of_nat n) then concrete_read (memory w) l (element a (Z.to_nat i)) else v)%Z w) k calls
            (Go (registers_of (Return v) w (ReadCases a l i n :: k) calls)) (memory w).
    Proof.
      intros N; induction n as [|j Rest]; intros v Kind.
      - replace (_ && _) with false by (now destruct i). next; finish.
      - apply case_is_read; auto; rewrite below_successor; destruct (Z.eqb_spec i (Z.of_nat j)) as [E |]; auto.
        specialize (Rest (concrete_read (memory w) l (element a j))); rewrite E, Z.ltb_irrefl, andb_false_r, Nat2Z.id in *.
        apply Rest; unfold is_element, concrete_read, field_class; simpl; now destruct (element_type a).
    Qed.

    Lemma cases_are_written a l i v : same_location l Null = false -> forall n w,
      gives (if (0 <=? i) && (i <? Z.of_nat n) then Value v (with_field l (element a (Z.to_nat i)) v w) else Value v w)%Z k calls
            (Go (registers_of (Return v) w (WriteCases a l i n :: k) calls)) (memory w).
    Proof.
      intros N; induction n as [|j Rest]; intros w; next.
      - replace (_ && _) with false by (now destruct i). finish.
      - apply gives_decision; cbn [same_reference certain concrete fst snd]; rewrite N; performed.
        rewrite names_element, below_successor; destruct (Z.eqb_spec i (Z.of_nat j)) as [E |]; [|apply Rest].
        specialize (Rest (with_field l (element a j) v w)); now rewrite E, Z.ltb_irrefl, andb_false_r, Nat2Z.id in *.
    Qed.

    Lemma element_is_right a l i stored w x next no_element :
      (same_location l Null = false ->
       gives (if (0 <=? i) && (i <? Z.of_nat (longest a)) then next l (element a (Z.to_nat i)) else no_element)%Z k calls
             (begin_cases concrete a l i stored (registers_of x w k calls)) (memory w)) ->
      gives (with_element p a (Ref l) i w next no_element) k calls (ceks_element_null concrete a l i stored (registers_of x w k calls)) (memory w).
    Proof.
      intros Cases; decision; destruct (same_location l Null); [finish|]. performed; next; decision.
      destruct (Z.odd _); [destruct stored; now apply Cases | apply details_are_right].
    Qed.

    Lemma unary_is_right op a w x : gives (unary_result p op a w) k calls (apply_unary concrete p op a (registers_of x w k calls)) (memory w).
    Proof.
      destruct op; try finish. decision; unfold new_array; destruct (Z.odd _); [|apply details_are_right]. decision; destruct (Z.odd _); finish.
    Qed.
  End Arrays.

  Definition is_right (inner : list method -> expr -> world -> result) :=
    forall calls e w k, gives (inner calls e w) k calls (Go (registers_of (Eval e) w k calls)) (memory w).

  Section Forms.
    Context (inner : list method -> expr -> world -> result) (IH : is_right inner) (calls : list method) (k : list (frame location Z)).
    Local Ltac operand v w := eapply gives_then; [apply IH | intros v w; next | passes_on].

    Lemma sequence_is_right es : forall w x,
      gives (sequence inner calls es w) k calls (ceks_begin_next concrete es (registers_of x w k calls)) (memory w).
    Proof. induction es as [|e [] Rest]; intros w x; [finish | apply IH | operand v w'; apply Rest]. Qed.

    Lemma loop_is_right e0 e1 allowed : forall n w, n + allowed = unwind limits ->
      gives (iterate inner calls e0 e1 allowed w) k calls (Go (registers_of (Eval e0) w (LoopTest e0 e1 n :: k) calls)) (memory w).
    Proof.
      induction allowed as [|allowed Rest]; intros n w E; operand v w1; (destruct v as [|a]; [finish|]);
        decision; (destruct (Z.odd a); [|finish]); unfold ceks_loop_cut.
      - rewrite leb_correct by lia; finish.
      - rewrite leb_correct_conv by lia; eapply gives_then; [apply IH | intros v w2; next; apply Rest; lia|].
        intros [[] | |] w2; next; try finish. apply Rest; lia.
    Qed.

    Lemma method_is_right m values w x :
      gives (run_method p limits inner calls m values w) k calls (activate p limits m values (registers_of x w k calls)) (memory w).
    Proof.
      unfold run_method, activate, ceks_invoke_cut, ceks_invoke; simpl; destruct (_ <=? _); [finish|]. destruct (nth_error _ m); [|finish].
      eapply gives_then; [apply (IH _ _ (with_locals _ w)) | intros; next; finish ..].
    Qed.

    Lemma call_is_right target es : forall values v w x, gives (call p limits inner calls target (values ++ [v]) es w) k calls
      (resume concrete p limits (ArgumentOf target values es) v (registers_of x w k calls)) (memory w).
    Proof.
      induction es as [|e es Rest]; intros values v w x; [|operand v' w'; apply Rest].
      cbn [resume]; destruct target as [| |table]; [apply method_is_right | ..].
      all: destruct (values ++ [v]) as [|[l|] ?]; [finish | | finish]; decision; destruct (same_location l Null); [finish|].
      - apply method_is_right.
      - induction table as [|[m cs] table Others]; [finish|]. decision; destruct (is_instance l cs); [apply method_is_right | exact Others].
    Qed.

    Lemma binary_is_right op v0 v1 w x :
      gives (binary_result p op v0 v1 w) k calls (apply_binary concrete p op v0 v1 (registers_of x w k calls)) (memory w).
    Proof.
      destruct op as [|o|[]|t|t y], v0 as [a|a], v1 as [b|b]; try finish.
      - decision; destruct (same_location a b); finish.
      - simpl; destruct (divides o); [decision; destruct (b =? 0)%Z|]; finish.
      - apply element_is_right; intros N; set (default := if element_type t then Ref Null else Scalar 0%Z).
        assert (Cases := cases_are_read calls k t a b w N (longest t) default); destruct (_ && _); apply Cases; unfold default, is_element; now destruct (element_type t).
      - cbn [binary_result apply_binary env]; destruct (locals w y) as [[l|]|]; try finish. apply element_is_right; intros N; now apply cases_are_written.
      - cbn [binary_result apply_binary env]; destruct (locals w y) as [[l|]|]; try finish. apply element_is_right; intros N; now apply cases_are_written.
    Qed.

    Lemma handlers_are_right j handlers : forall x w,
      gives (catch p inner calls handlers x w) j calls (Go (registers_of (Leave x) w (TryOf handlers :: j) calls)) (memory w).
    Proof.
      induction handlers as [|[[cs y] e] rest Others]; [passes_on|]. intros [|l|why [n|]] w; next; [finish | decision | cbn ..].
      - destruct (is_instance l cs); [apply (IH _ _ (assigned y _ w)) | apply Others].
      - destruct (existsb _ _); [apply (IH _ _ (assigned y _ w)) | apply Others].
      - destruct (existsb _ _); [apply (IH _ _ (assigned y _ (with_new_object w))) | apply Others].
    Qed.

    Lemma try_is_right j e handlers w : gives (on_completion (inner calls e w) Value (catch p inner calls handlers)) j calls
      (Go (registers_of (Eval e) w (TryOf handlers :: j) calls)) (memory w).
    Proof. eapply gives_then; [apply IH | intros; next; finish | apply handlers_are_right]. Qed.

    Lemma form_is_right e w : gives (interpret_form p limits inner calls e w) k calls (Go (registers_of (Eval e) w k calls)) (memory w).
    Proof.
      next; destruct e; cbn [interpret_form evaluate].
      - unfold ceks_variable; simpl; destruct (locals w x); finish.
      - finish.
      - finish.
      - finish.
      - operand v w1; destruct v as [l|]; [decision; destruct (same_location l Null)|]; finish.
      - next; finish.
      - operand v w1; destruct x as [x|]; [|finish]. cbn; unfold common_write_null; cbn.
        destruct (locals w1 x) as [[l|]|]; [decision; destruct (same_location l Null) | ..]; finish.
      - operand v w1; finish.
      - operand v w1; destruct v; [finish | apply unary_is_right].
      - operand v0 w0; operand v1 w1; apply binary_is_right.
      - operand v w1; destruct v as [|a]; [finish | decision; destruct (Z.odd a); apply IH].
      - operand v w1; destruct v as [|a]; [finish | decision; destruct (Z.odd a); [apply IH | next; finish]].
      - operand v w1; destruct v as [|a]; [finish | decision; destruct (Z.odd a); [next; finish | apply IH]].
      - now apply loop_is_right.
      - operand v w1; destruct v as [|a]; [|decision; destruct (Z.odd a)]; finish.
      - operand v w1; destruct v as [|a]; [|decision; destruct (Z.odd a)]; finish.
      - operand v w1; destruct v as [l|]; [decision; destruct (is_instance l cs)|]; finish.
      - operand v w1; destruct v as [l|]; [decision; destruct (_ || _)|]; finish.
      - operand v w1; apply (IH _ _ (assigned x v w1)).
      - operand v w1; apply call_is_right.
      - apply sequence_is_right.
      - finish.
      - finish.
      - operand v w1; destruct v as [l|]; [decision; destruct (same_location l Null)|]; finish.
      - destruct finally; [|apply try_is_right]. eapply gives_then; [apply try_is_right | intros v w1; next; operand v2 w2; finish ..].
    Qed.
  End Forms.

  Lemma interpreter_is_right fuel : is_right (interpret p limits fuel).
  Proof. induction fuel; intros calls e w k; [now apply gives_go | now apply form_is_right]. Qed.

  Lemma escape_is_right x w calls : gives (error (escaped p x) w) [] calls (Go (registers_of (Leave x) w [] calls)) (memory w).
  Proof.
    next; destruct x as [|l|]; try finish. cbn [ceks_uncaught escaped]; induction (throwables _) as [|cl rest Others]; [finish|].
    decision; destruct (is_instance l [cl]); [finish | exact Others].
  Qed.

  Lemma machine_interprets fuel outcome h : ending (interpret_program p limits fuel input) = Some (outcome, h) ->
    exists c, final concrete p limits c /\ control (regs c) = outcome /\ store c = h.
  Proof.
    assert (A : arrives (interpret_program p limits fuel input) [] [entry p] (start concrete p)).
    { apply gives_go; unfold interpret_program; destruct (nth_error _ (entry p)); [|finish].
      eapply gives_then; [apply (interpreter_is_right _ _ _ (World _ _ _)) | intros; finish | intros; apply escape_is_right]. }
    destruct (interpret_program _ _ _ _); try easy; intros [= <- <-].
    - destruct A as [d L]; eexists; split; [split; [eapply leads_step; [exact L | now left]|]|]; easy.
    - destruct A as (c & L & F & H); exists c; unfold final, ended; now rewrite F.
  Qed.
End Interpreting.
