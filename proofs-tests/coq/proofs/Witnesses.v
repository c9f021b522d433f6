(* SPDX-License-Identifier: Apache-2.0 *)
(** Each reachable lazy state has a well-typed input. Its references are set choice by choice, and its scalars last. *)
From Heapsum Require Export Exactness.

(** The formula depends only on the input's fields of the objects that the store has. *)
Definition supported (s : lazy_store) (x : formula place) :=
  forall v w, (forall l f, there s l -> is_allocated l = false -> v (l, f) = w (l, f)) -> compute v x = compute w x.

Lemma supported_later s t x : refines s t -> supported s x -> supported t x.
Proof. intros L X v w E; apply X; eauto using refines_there. Qed.

Lemma supported_if s b x y : supported s b -> supported s x -> supported s y -> supported s (if_then_else b x y).
Proof. intros B X Y v w E; now rewrite !compute_if, !eval_compute, (B v w E), (X v w E), (Y v w E). Qed.

(** This is [fits] without the scalars. *)
Definition has_shape (s : lazy_store) (h : heap) :=
  well_typed h /\ (forall l f t, In ((l, f), t) (choices s) -> object_at h t = target_at h l f) /\ embeds h (there s).

Record realisable (s : lazy_store) : Prop := {
  r_closed : closed s;
  r_allocated : forall c n f, fields s (Allocated c n, f) <> None;
  r_choices : forall u t, In (u, t) (choices s) -> fields s u <> None /\ there s t;
  r_terms : forall u, supported s (terms s u) \/ terms s u = Atom u /\ is_allocated (fst u) = false;
  r_condition : supported s (condition s);
  r_shape : exists h, has_shape s h
}.

Lemma supported_term s l f : realisable s -> there s l -> supported s (terms s (l, f)).
Proof. intros Re T; destruct (r_terms _ Re (l, f)) as [| [-> A]]; auto. intros v w E; now apply E. Qed.

Lemma not_allocated s h l : has_shape s h -> there s l -> is_allocated l = false -> is_allocated (object_at h l) = false.
Proof.
  intros (_ & _ & Inj & Class) T A; destruct (object_at h l) as [| | |c n| |] eqn:E; auto.
  rewrite (Inj l (Allocated c n)) in A; auto. now left.
Qed.

Lemma unused_object s h c : exists n, forall l, there s l -> object_at h l <> Given c n.
Proof.
  set (number l := match object_at h l with Given _ n => n | _ => 0 end).
  exists (S (list_max (map number (discovered s)))); intros l [F | I] E; [now destruct l|].
  assert (L := proj1 (list_max_le (map number (discovered s)) _) (le_n _)).
  rewrite Forall_forall in L; specialize (L _ (in_map _ _ _ I)); unfold number at 1 in L; rewrite E in L; lia.
Qed.

(** An uninitialised field can be set to any object of its type, and no other choice notices. *)
Lemma redirect s h l f o : realisable s -> has_shape s h -> there s l -> fields s (l, f) = None ->
  (o = Null \/ exists c n, In c (classes_of f) /\ o = Given c n) ->
  exists h', has_shape s h' /\ target_at h' l f = o /\ forall x, there s x -> object_at h' x = object_at h x.
Proof.
  intros Re Sh T N O; pose proof Sh as (Ty & Ch & Inj & Class); assert (C := r_closed _ Re).
  set (h' := Heap (put (references h) (object_at h l, f) o) (scalars h)).
  assert (Next : forall m g, fields s (m, g) <> None -> (there s m -> object_at h' m = object_at h m) ->
            target_at h' m g = target_at h m g).
  { intros m g F E; assert (M := closed_holders _ C _ _ F); unfold target_at; simpl; rewrite E, put_other; auto.
    intros [= Eq ->]; apply Inj in Eq; auto; congruence. }
  assert (Old : forall x, there s x -> object_at h' x = object_at h x).
  { induction x; auto; intros [| I]; [easy|]. apply Next; auto. now apply C in I. }
  exists h'; repeat split; auto.
  - intros m g; simpl; unfold put; destruct (place_eq _ _) as [[= -> ->] |]; auto.
  - intros m g t I; destruct (r_choices _ Re _ _ I); rewrite Next, Old; auto.
  - intros a b A B; rewrite !Old; auto.
  - intros a A; rewrite Old; auto.
  - unfold target_at; simpl; rewrite Old, put_same, (not_allocated s); auto. destruct l; auto. now apply (r_allocated _ Re) in N.
Qed.

Lemma choose_shape limits s l f t new : realisable s -> there s l -> fields s (l, f) = None ->
  offers limits s l f t new -> exists h, has_shape (fst (choose s (l, f) t new)) h.
Proof.
  intros Re T N O; destruct (r_shape _ Re) as [h Sh]; assert (Set_to := fun o => redirect s h l f o Re Sh T N).
  assert (Alias : there s t -> (object_at h t = Null \/ exists c n, In c (classes_of f) /\ object_at h t = Given c n) ->
            exists h', has_shape (fst (choose s (l, f) t [])) h').
  { intros Tt Ty; destruct (Set_to _ Ty) as (h' & (? & ? & ? & ?) & E & Old); exists h'; repeat split; auto.
    - intros m g x [[= <- <- <-] |]; auto. rewrite E; auto.
    - intros a b; rewrite !there_choose; intros [| []] [| []]; auto.
    - intros a [| []]%there_choose; auto. }
  destruct O as [[-> ->] | [(I & Ty & ->) | [(c & -> & Cl & _)%in_new ->]]].
  - apply Alias; now left.
  - apply Alias; [now right|]. apply has_type_true in Ty as (F & c & E & Cl).
    destruct Sh as (Ty & _ & _ & Class); rewrite <- Class in E by now right.
    destruct t as [| | | |d n|m g d]; try easy; [injection E as ->; right; now exists c, n|].
    change (object_at h (Input m g d)) with (target_at h m g) in *.
    destruct (typed_content h m g Ty) as [| (e & n & _ & G)]; auto. rewrite G in E; injection E as ->; eauto.
  - destruct (unused_object s h c) as [n New], (Set_to (Given c n)) as (h' & (? & ? & ? & ?) & E & Old); eauto.
    change (object_at h' (Input l f c) = Given c n) in E; exists h'; repeat split; auto.
    + intros m g x [[= <- <- <-] |]; auto.
    + intros a b; rewrite !there_choose; intros [A | [<- | []]] [B | [<- | []]]; auto; rewrite E, Old by auto; intros Eq;
        [now destruct (New a) | now destruct (New b)].
    + intros a [| [<- | []]]%there_choose; auto. now rewrite E.
Qed.

Lemma put_defined {A} (m : place -> option A) u x w : put m u (Some x) w <> None <-> w = u \/ m w <> None.
Proof. unfold put; destruct (place_eq w u); intuition congruence. Qed.

Lemma realisable_input s v : realisable s -> eval (symbol v) (condition s) = true -> exists h, well_typed h /\ fits h s.
Proof.
  intros Re V; destruct (r_shape _ Re) as [h Sh]; pose proof Sh as (Ty & Ch & Inj & Class).
  set (named o := find (fun l => same_location (object_at h l) o) (Null :: Roots :: discovered s)).
  set (h' := Heap (references h) (fun u => number v (content (named (fst u)), snd u))).
  assert (Same : forall l, object_at h' l = object_at h l) by (induction l; simpl; now rewrite ?IHl).
  exists h'; repeat split; [exact Ty | | intros *; unfold target_at; rewrite !Same; auto; apply Ch ..].
  rewrite <- V; apply same_truth, Re; intros l f T A; unfold scalar_at, number_at; rewrite Same; simpl; rewrite (not_allocated s) by auto.
  destruct (named _) as [m|] eqn:F.
  - apply find_some in F as [I E%same_location_true]; apply Inj in E as <-; auto. destruct I as [<- | [<- |]]; [now left .. | now right].
  - apply find_none with (x := l) in F; [now apply same_location_false in F|]. destruct T; [destruct l; try easy|]; simpl; auto.
Qed.

Section Witnesses.
  Context (sat : guard -> bool) (Hsat : decides sat) (p : program) (limits : bounds).
  Notation lazy := (lazy sat p limits).
  (* A property of the registers is a relation that ignores its second argument. *)
  Notation refs s := (fun l (_ : location) => there s l).
  Notation nums s := (fun x (_ : formula place) => supported s x).

  Lemma decide_realisable s b x : realisable s -> supported s b -> In x (decide lazy s b) -> realisable (fst x).
  Proof.
    intros [[] ? ? ? C ?] B (y & <- & I)%in_map_iff; split; auto; [now split|].
    intros v w E; specialize (C v w E); specialize (B v w E); revert I.
    destruct (sides_cases (sat_symbols sat) (condition s) b) as [[_ ->] | [[_ ->] | ->]]; repeat destruct (sat_symbols _ _);
      simpl; intuition (subst; simpl; rewrite ?compute_both; cbn [compute]; rewrite ?compute_neg; cbn [compute]; congruence).
  Qed.

  Lemma read_realisable s l f x : realisable s -> there s l -> In x (lazy_read limits s l f) ->
    realisable (fst x) /\ values_match (refs (fst x)) (nums (fst x)) (snd x) (snd x).
  Proof.
    intros Re T; unfold lazy_read; destruct (field_class f) eqn:Cl; [destruct (fields s (l, f)) eqn:F|].
    - intros [<- | []]; split; auto; constructor. exact (closed_targets _ (r_closed _ Re) _ _ F).
    - intros (y & <- & (t & new & O & ->)%in_initialise)%in_map_iff; cbn [fst snd].
      assert (L := choose_refines s (l, f) t new); assert (Tt := offered_there _ _ _ _ _ _ O); split; [split | now constructor].
      + apply (closed_choose limits); auto; apply Re.
      + intros cl n g; apply put_defined; right; apply (r_allocated _ Re).
      + intros u m [[= <- <-] | []%(r_choices _ Re)]; (split; [apply put_defined|]); eauto using refines_there.
      + intros u; destruct (r_terms _ Re u); eauto using supported_later.
      + apply (supported_later s), Re; auto.
      + eapply choose_shape; eauto.
    - intros [<- | []]; split; auto; constructor; now apply supported_term.
  Qed.

  Lemma write_realisable s l f x y : realisable s -> there s l -> values_match (refs s) (nums s) x y -> realisable (lazy_write s l f x).
  Proof.
    intros [C A Ch Te ? ?] T []; split; auto using closed_write.
    - intros cl n g; apply put_defined; auto.
    - intros u t []%Ch; split; auto; apply put_defined; auto.
    - destruct C; now split.
    - intros u; simpl; unfold put; destruct (place_eq _ _); [now left | apply Te].
  Qed.

  Definition well_formed (a : lazy_state) := realisable (store a) /\ exists c, registers_match (refs (store a)) (nums (store a)) (regs a) c.

  Lemma perform_well_formed s0 e1 e2 : effects_match (refs s0) (nums s0) (nums s0) e1 e2 ->
    forall s h a, refines s0 s -> realisable s -> In a (perform lazy e1 s h) -> well_formed a.
  Proof.
    destruct (keeps_refines sat p limits s0) as (Kd & Kr & Kw & _).
    assert (Later : forall s c d, refines s0 s -> registers_match (refs s0) (nums s0) c d -> registers_match (refs s) (nums s) c d)
      by (intros s c d L; apply registers_weaken; eauto using refines_there, supported_later).
    induction 1 as [c d M | kind b c y1 n1 y2 n2 B _ IHy _ IHn | l r f c d T _ M | l r f x y c d T _ V M |
                    b g l0 l1 r0 r1 c d B T0 T1 M | b g l r f x y c d B T _ V M]; intros s h a L Re; cbn [perform].
    - intros [<- | []]; split; simpl; eauto.
    - intros (x & I & J)%in_flat_map; assert (Rx := decide_realisable _ _ _ Re (supported_later _ _ _ L B) I).
      assert (Lx := Kd _ _ _ L I); destruct x as [t []]; [eapply IHy | eapply IHn]; eauto. intros ->; now destruct I.
    - intros (x & <- & I)%in_map_iff; destruct (read_realisable _ _ _ _ Re (refines_there _ _ _ L T) I); split; auto.
      exists (yields (snd x) d); destruct (Later _ _ _ (Kr _ _ _ _ L I) M); repeat constructor; auto.
    - intros [<- | []]; split; cbn [store regs]; [|eauto]. apply (write_realisable _ _ _ _ y); eauto using refines_there.
      revert V; apply values_weaken; eauto using refines_there, supported_later.
    - intros (? & <- & (x & <- & I)%in_map_iff)%in_map_iff; assert (Lx := Kd _ _ _ L I); split; cbn [store regs fst snd].
      + exact (decide_realisable _ _ _ Re (supported_later _ _ _ L B) I).
      + exists (yields (Ref r0) d); destruct (Later _ _ _ Lx M); do 3 (constructor; auto). destruct (snd x); eauto using refines_there.
    - apply (supported_later _ _ _ L) in B; intros (t & <- & I)%in_map_iff; split; cbn [store regs].
      2: { exists d; apply Later; auto. exact (proj2 (proj2 (proj2 (proj2 (keeps_refines sat p limits s0)))) _ _ _ _ _ _ L I). }
      destruct V as [z q Z | x y X]; [apply in_map_iff in I as (x & <- & I) | destruct I as [<- | []]].
      + assert (Rx := decide_realisable _ _ _ Re B I); assert (Lx := Kd _ _ _ L I); destruct (snd x); auto.
        apply (write_realisable _ _ _ _ (Ref q)); [| |constructor]; eauto using refines_there.
      + apply (write_realisable _ _ _ _ (Scalar y)); [| |constructor]; eauto using refines_there, supported_if, supported_later, supported_term.
  Qed.

  Lemma initial_realisable : realisable (initial lazy).
  Proof.
    split; try easy; [apply closed_initial | intros u; simpl; destruct (is_allocated _); [now left | now right] |].
    exists (Heap (fun _ => Null) (fun _ => 0%Z)); split; [now left | apply (h_fits _ _ (initial_heaps sat p limits _))].
  Qed.

  Lemma reachable_well_formed a : reachable lazy p limits a -> well_formed a.
  Proof.
    induction 1 as [|a a' _ (Re & c & M) I].
    { split; [apply initial_realisable | eexists; apply (start_matches sat p limits lazy); right; now left]. }
    apply (rule_matches sat p limits lazy _ _ (nums (store a))) in M.
    - unfold step in I; destruct (rule lazy p limits (regs a)), (rule lazy p limits c); try easy.
      eauto using perform_well_formed, refines_refl.
    - now left.
    - intros x v w _; now rewrite !compute_numeral.
    - intros op x y _ _ X Y v w E; now rewrite !compute_applied, (X v w E), (Y v w E).
    - intros; now destruct (same_location _ _).
    - intros; now destruct (admits _ _).
    - auto.
    - auto using supported_if.
  Qed.

  Lemma lazy_has_input a : reachable lazy p limits a -> exists h, well_typed h /\ fits h (store a).
  Proof.
    intros Ra; destruct (reachable_consistent sat Hsat p limits a Ra) as [(v & V & _) _].
    exact (realisable_input _ _ (proj1 (reachable_well_formed a Ra)) V).
  Qed.
End Witnesses.
