(* SPDX-License-Identifier: Apache-2.0 *)
(** Facts about the runs of any policy. *)
From Heapsum Require Export Machine.
From Coq Require Import Lia.

Section Runs.
  Context {R B S : Type} (P : policy R B S) (p : program) (limits : bounds).
  Notation step := (step P p limits).
  Notation leads := (leads P p limits).

  (** The operations of the policy keep a property of the store. *)
  Definition keeps (I : S -> Prop) :=
    (forall s b x, I s -> In x (decide P s b) -> I (fst x)) /\
    (forall s r f x, I s -> In x (read P s r f) -> I (fst x)) /\
    (forall s r f v, I s -> I (write P s r f v)) /\
    (forall s b r q x, I s -> In x (select_reference P s b r q) -> I (fst x)) /\
    (forall s b r f v t, I s -> In t (write_if P s b r f v) -> I t).

  Lemma perform_keeps I : keeps I -> forall e s d x, I s -> In x (perform P e s d) -> I (store x).
  Proof.
    intros (Hd & Hr & Hw & Hs' & Hi); induction e; simpl; intros s d x Hs H.
    - now destruct H as [<- | []].
    - apply in_flat_map in H as ([t []] & H1 & H2); apply Hd in H1; eauto.
    - apply in_map_iff in H as (y & <- & H); simpl; eauto.
    - destruct H as [<- | []]; simpl; auto.
    - apply in_map_iff in H as (y & <- & H); simpl; eauto.
    - apply in_map_iff in H as (y & <- & H); simpl; eauto.
  Qed.

  Lemma step_keeps I a b : keeps I -> I (store a) -> In b (step a) -> I (store b).
  Proof. unfold Machine.step; destruct (rule P p limits (regs a)); [intros K; now apply perform_keeps | easy]. Qed.

  Lemma leads_keeps I a b : keeps I -> I (store a) -> leads a b -> I (store b).
  Proof. induction 3; auto. now apply (step_keeps I t). Qed.

  Lemma ended_stops a : ended a = true -> step a = [].
  Proof. unfold ended, Machine.step, rule; now destruct (control (regs a)). Qed.

  Lemma leads_first a c : leads a c -> a = c \/ exists b, In b (step a) /\ leads b c.
  Proof. induction 1 as [|t u _ [<- | (b & ? & ?)] ?]; auto; right; eauto using leads_here, leads_step. Qed.

  Lemma leads_before a b c : In b (step a) -> leads b c -> leads a c.
  Proof. induction 2; eauto using leads_here, leads_step. Qed.

  Lemma explore_finds fuel : forall pending found all, explore P p limits fuel pending found = Some all ->
    forall c, In c all <-> In c found \/ exists a, In a pending /\ leads a c /\ ended c = true.
  Proof.
    induction fuel as [|fuel IH]; intros [|s rest] found all H c; simpl in H; try discriminate;
      try (injection H as <-; split; [auto | now intros [|(? & [] & _)]]).
    destruct (ended s) eqn:E; rewrite (IH _ _ _ H); simpl; split.
    - intros [[<- | ?] | (a & ? & ?)]; eauto 7 using leads_here.
    - intros [? | (a & [<- | ?] & L & ?)]; eauto.
      apply leads_first in L as [-> | (b & I & _)]; auto. now rewrite ended_stops in I.
    - intros [? | (a & I & L & ?)]; auto. right; apply in_app_or in I as [I | I]; eauto 6 using leads_before.
    - intros [? | (a & [<- | ?] & L & ?)]; eauto 7 using in_or_app.
      apply leads_first in L as [-> | (b & I & L)]; [congruence | eauto 7 using in_or_app].
  Qed.

  (** A finished exploration has a final state with each property that some successor always inherits. *)
  Lemma explore_follows (I : state R B S -> Prop) : (forall a, I a -> ended a = false -> exists b, In b (step a) /\ I b) ->
    forall fuel pending found all, explore P p limits fuel pending found = Some all ->
    forall a, In a pending \/ In a found -> I a -> exists c, In c all /\ I c.
  Proof.
    intros Next; induction fuel as [|fuel IH]; intros [|s rest] found all H a A Ia; simpl in H; try discriminate;
      try (injection H as <-; destruct A as [[] |]; now eauto).
    destruct (ended s) eqn:E; [apply (IH _ _ _ H a); simpl in *; tauto|].
    destruct A as [[-> | A] | A]; [destruct (Next a Ia E) as (b & ? & ?) | ..]; eauto 6 using in_or_app.
  Qed.

  Lemma flows_are_flows fuel all : flows P p limits fuel = Some all -> forall d, In d all <-> has_flow P p limits d.
  Proof.
    unfold flows; destruct (explore P p limits fuel _ _) eqn:E; [intros [= <-] d | easy].
    rewrite in_map_iff; split.
    - intros (c & ? & I); apply (explore_finds _ _ _ _ E) in I as [[] | (a & [<- | []] & ?)]; now exists c.
    - intros (c & F & ?); exists c; split; auto. apply (explore_finds _ _ _ _ E); right; eexists; split; [now left | exact F].
  Qed.

  (** * A policy that forks only on decisions has one state for each flow *)
  Definition extends (later earlier : flow) := exists more, later = more ++ earlier.

  Lemma extends_refl d : extends d d.
  Proof. now exists []. Qed.
  Lemma extends_trans a b c : extends a b -> extends b c -> extends a c.
  Proof. intros [x ->] [y ->]; exists (x ++ y); apply app_assoc. Qed.
  Lemma extends_same d x y h : extends d (x :: h) -> extends d (y :: h) -> x = y.
  Proof.
    intros [a ->] [b E]. change (a ++ [x] ++ h = b ++ [y] ++ h) in E; rewrite !app_assoc in E.
    now apply app_inv_tail, app_inj_tail in E.
  Qed.

  Lemma perform_extends e : forall s d x, In x (perform P e s d) -> extends (decisions x) d.
  Proof.
    induction e; simpl; intros s d x H; try (destruct H as [<- | []]; apply extends_refl);
      try (apply in_map_iff in H as (y & <- & H); apply extends_refl).
    apply in_flat_map in H as ([t side] & _ & H); apply extends_trans with ((kind, side) :: d); [|now exists [(kind, side)]].
    destruct side; eauto.
  Qed.

  Lemma leads_extends a b : leads a b -> extends (decisions b) (decisions a).
  Proof.
    induction 1 as [|t u _ IH I]; [apply extends_refl|]. unfold Machine.step in I.
    destruct (rule P p limits (regs t)); [eauto using extends_trans, perform_extends | easy].
  Qed.

  Definition forks_only_on_decisions :=
    (forall s b t u x, In (t, x) (decide P s b) -> In (u, x) (decide P s b) -> t = u) /\
    (forall s r f x y, In x (read P s r f) -> In y (read P s r f) -> x = y) /\
    (forall s b r q x y, In x (select_reference P s b r q) -> In y (select_reference P s b r q) -> x = y) /\
    (forall s b r f v t u, In t (write_if P s b r f v) -> In u (write_if P s b r f v) -> t = u).
  Context (Hforks : forks_only_on_decisions).

  Lemma step_unique a x y d : In x (step a) -> In y (step a) -> extends d (decisions x) -> extends d (decisions y) -> x = y.
  Proof.
    destruct Hforks as (Hd & Hr & Hs & Hi); unfold Machine.step; destruct (rule P p limits (regs a)) as [e|]; [|easy].
    generalize (store a), (decisions a); induction e; simpl; intros s h X Y Ex Ey; try (intuition congruence).
    - apply in_flat_map in X as ([t i] & X1 & X2), Y as ([u j] & Y1 & Y2); simpl in *.
      assert (E : (kind, i) = (kind, j)) by (apply (extends_same d _ _ h); eauto using extends_trans, perform_extends).
      injection E as <-; rewrite (Hd _ _ _ _ _ Y1 X1) in Y2; destruct i; eauto.
    - apply in_map_iff in X as (i & <- & X), Y as (j & <- & Y); now rewrite (Hr _ _ _ _ _ X Y).
    - apply in_map_iff in X as (i & <- & X), Y as (j & <- & Y); now rewrite (Hs _ _ _ _ _ _ X Y).
    - apply in_map_iff in X as (i & <- & X), Y as (j & <- & Y); now rewrite (Hi _ _ _ _ _ _ _ X Y).
  Qed.

  Lemma on_the_way a y : leads a y -> ended y = true -> forall x, leads a x -> extends (decisions y) (decisions x) -> leads x y.
  Proof.
    intros L E x; induction 1 as [|t u Lt IH I]; auto; intros X.
    assert (T : leads t y) by (apply IH; eauto using extends_trans, leads_extends, leads_step, leads_here).
    apply leads_first in T as [-> | (b & Ib & Lb)]; [now rewrite ended_stops in I|].
    now rewrite (step_unique t u b (decisions y)) by auto using leads_extends.
  Qed.

  Lemma final_unique x y : final P p limits x -> final P p limits y -> decisions x = decisions y -> x = y.
  Proof.
    intros [X Ex] [Y Ey] D. assert (L : leads x y) by (eapply on_the_way; eauto; rewrite D; apply extends_refl).
    apply leads_first in L as [| (b & I & _)]; auto. now rewrite ended_stops in I.
  Qed.
End Runs.
