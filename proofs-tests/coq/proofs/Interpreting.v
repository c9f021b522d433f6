(* SPDX-License-Identifier: Apache-2.0 *)
(** The concrete machine computes the result of the interpreter, under any continuation. *)
From Heapsum Require Import Interpreter Runs.
From Coq Require Import Lia.

Section Interpreting.
  Context (p : program) (limits : bounds) (input : heap).
  Notation concrete := (concrete input).
  Notation leads := (leads concrete p limits).
  Notation registers_of e w k calls := (Registers e (locals w) k calls (made w)).

  (** The state leads to the error, or to the return of the value to k. *)
  Definition arrives (r : result) k calls (s : state location Z heap) : Prop :=
    match r with
    | Value v w => exists d, leads s (State (registers_of (Return v) w k calls) (memory w) d)
    | Error why h => exists c, leads s c /\ control (regs c) = Failed why /\ store c = h
    | OutOfFuel => True
    end.
  Definition gives r k calls (e : effect location Z) h := forall d, exists s, In s (perform concrete e h d) /\ arrives r k calls s.

  Lemma arrives_earlier r k calls s t : leads s t -> arrives r k calls t -> arrives r k calls s.
  Proof.
    intros L; assert (T : forall u, leads t u -> leads s u) by (induction 1; eauto using leads_step).
    destruct r; [intros [] | intros (? & ? & ?) |]; simpl; eauto.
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

  Lemma gives_then r next j inner k calls c h : gives r j inner (Go c) h ->
    (forall v w, gives (next v w) k calls (Go (registers_of (Return v) w j inner)) (memory w)) -> gives (and_then r next) k calls (Go c) h.
  Proof.
    rewrite !gives_go; intros G N d; destruct r; try exact (G d). destruct (G d) as [d' L].
    apply (arrives_earlier _ _ _ _ _ L), gives_go, N.
  Qed.

  Local Ltac next := eapply gives_step; [reflexivity|].
  Local Ltac decision := apply gives_decision; cbn; unfold admits; cbn.
  Local Ltac finish := solve [intro; eexists; split; [now left|]; eexists; repeat first [apply leads_here | split]].

  Definition is_right (inner : list method -> expr -> world -> result) :=
    forall calls e w k, gives (inner calls e w) k calls (Go (registers_of (Eval e) w k calls)) (memory w).

  Section Forms.
    Context (inner : list method -> expr -> world -> result) (IH : is_right inner) (calls : list method) (k : list (frame location Z)).
    Local Ltac operand v w := eapply gives_then; [apply IH | intros v w; next].

    Lemma sequence_is_right es : forall w x,
      gives (sequence inner calls es w) k calls (ceks_begin_next concrete es (registers_of x w k calls)) (memory w).
    Proof. induction es as [|e [] Rest]; intros w x; [finish | apply IH | operand v w'; apply Rest]. Qed.

    Lemma loop_is_right e0 e1 allowed : forall n w, n + allowed = unwind limits ->
      gives (iterate inner calls e0 e1 allowed w) k calls (Go (registers_of (Eval e0) w (LoopTest e0 e1 n :: k) calls)) (memory w).
    Proof.
      induction allowed as [|allowed Rest]; intros n w E; operand v w1; (destruct v as [|a]; [finish|]);
        decision; (destruct (Z.odd a); [|finish]); unfold ceks_loop_cut.
      - rewrite leb_correct by lia; finish.
      - rewrite leb_correct_conv by lia; operand v w2; apply Rest; lia.
    Qed.

    Lemma method_is_right m values w x :
      gives (run_method p limits inner calls m values w) k calls (activate p limits m values (registers_of x w k calls)) (memory w).
    Proof.
      unfold run_method, activate, ceks_invoke_cut, ceks_invoke; simpl; destruct (_ <=? _); [finish|]. destruct (nth_error _ m); [|finish].
      eapply gives_then; [apply (IH _ _ (with_locals _ w)) | intros; next; finish].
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
      destruct v0 as [a|a], v1 as [b|b], op as [|o|[]]; try finish.
      - decision; destruct (same_location a b); finish.
      - simpl; destruct (divides o); [decision; destruct (b =? 0)%Z|]; finish.
    Qed.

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
      - operand v w1; destruct v, op; finish.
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
    Qed.
  End Forms.

  Lemma interpreter_is_right fuel : is_right (interpret p limits fuel).
  Proof. induction fuel; intros calls e w k; [now apply gives_go | now apply form_is_right]. Qed.

  Lemma machine_interprets fuel outcome h : ending (interpret_program p limits fuel input) = Some (outcome, h) ->
    exists c, final concrete p limits c /\ control (regs c) = outcome /\ store c = h.
  Proof.
    assert (A : arrives (interpret_program p limits fuel input) [] [entry p] (start concrete p)).
    { apply gives_go; unfold interpret_program; destruct (nth_error _ (entry p)); [apply (interpreter_is_right _ _ _ (World _ _ _)) | finish]. }
    destruct (interpret_program _ _ _ _); [| | easy]; intros [= <- <-].
    - destruct A as [d L]; eexists; split; [split; [eapply leads_step; [exact L | now left]|]|]; easy.
    - destruct A as (c & L & F & H); exists c; unfold final, ended; now rewrite F.
  Qed.
End Interpreting.
