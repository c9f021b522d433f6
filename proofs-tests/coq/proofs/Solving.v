(* SPDX-License-Identifier: Apache-2.0 *)
(** [solve] decides satisfiability. *)
From Heapsum Require Import Solver Formulas.

Fixpoint occurs (a : atom) (g : guard) : Prop :=
  match g with
  | Yes | No | Constant _ => False
  | Atom b => a = b
  | Not f => occurs a f
  | And f g | Or f g | Apply _ f g => occurs a f \/ occurs a g
  | Select c f g => occurs a c \/ occurs a f \/ occurs a g
  end.

Lemma eval_occurs t t' g : (forall a, occurs a g -> t a = t' a) -> eval t g = eval t' g.
Proof. intros H; apply same_truth; induction g; cbn [compute occurs] in *; rewrite ?IHg, ?IHg1, ?IHg2, ?IHg3; auto. Qed.

Lemma collect_finds {K} eq (key : atom -> option K) k g : forall found,
  In k found \/ (exists a, occurs a g /\ key a = Some k) -> In k (collect eq key g found).
Proof.
  induction g; simpl; intros found [H | (b & H & E)]; try tauto; eauto.
  - destruct (key a); auto. destruct (in_dec eq k0 found); simpl; auto.
  - subst; rewrite E. destruct (in_dec eq k found); simpl; auto.
  - destruct H; apply IHg2; eauto 6.
  - destruct H; apply IHg2; eauto 6.
  - destruct H; apply IHg2; eauto 6.
  - auto 7.
  - apply IHg3; destruct H as [|[|]]; eauto; left; apply IHg2; eauto 6.
Qed.

Lemma value_is_listed f a : In (in_range f a) (values_of f) /\ in_range f (in_range f a) = in_range f a.
Proof.
  split; [|unfold in_range at 2 3; destruct (_ && _) eqn:E; [unfold in_range; now rewrite E | apply in_range_zero]].
  assert (least f <= in_range f a <= greatest f)%Z.
  { unfold in_range; destruct (_ && _) eqn:E; [now rewrite andb_true_iff, !Z.leb_le in E|]. unfold least, greatest; destruct (field_type f); lia. }
  apply in_map_iff; exists (Z.to_nat (in_range f a - least f)); rewrite in_seq; lia.
Qed.

Lemma another_is_new ls : ~ In (another ls) ls.
Proof.
  intros H; set (number := fun l => match l with Allocated _ n => n | _ => 0 end).
  apply (in_map number) in H.
  assert (F := proj1 (list_max_le (map number ls) _) (le_n _)); rewrite Forall_forall in F.
  apply F in H; simpl in H; fold number in H; lia.
Qed.

Definition with_pick v u l := Valuation (put (pick v) u l) (number v).
Definition with_symbol v u b := Valuation (pick v) (put (number v) u b).

Lemma holds_set_pick v u l g : holds v (set_pick u l g) = holds (with_pick v u l) g.
Proof.
  apply eval_substitute; intros [w t | w]; simpl; auto.
  unfold put; destruct (place_eq w u); auto using compute_truth.
Qed.
Lemma holds_set_symbol v u b g : holds v (set_symbol u b g) = holds (with_symbol v u b) g.
Proof.
  apply eval_substitute; intros a; destruct (atom_eq a (Symbol u)) as [-> | N].
  - simpl; unfold symbol; simpl; now rewrite put_same, compute_numeral.
  - destruct a; simpl; auto. unfold symbol; simpl; rewrite put_other; congruence.
Qed.

(** The truth of g is a function of these variables. *)
Definition depends (g : guard) (variables : list atom) :=
  forall v w, (forall a, In (variable a) variables -> atom_value v a = atom_value w a) -> holds v g = holds w g.

Lemma search_sound variables : forall g, search variables g = true -> exists v, holds v g = true.
Proof.
  induction variables as [|x rest IH]; intros g H.
  - exists (Valuation (fun _ => Null) (fun _ => 0%Z)); now destruct g.
  - assert (C : g = Yes \/ existsb (fun set => search rest (set g)) (cases x g) = true) by (destruct g; auto; discriminate).
    destruct C as [-> | C]; [now exists (Valuation (fun _ => Null) (fun _ => 0%Z))|].
    apply existsb_exists in C as (set & I & C); apply IH in C as [v C]; destruct x; unfold cases in I.
    + apply in_map_iff in I as (t & <- & _); rewrite holds_set_pick in C; eauto.
    + apply in_map_iff in I as (t & <- & _); rewrite holds_set_symbol in C; eauto.
Qed.

Lemma some_case x rest g v : depends g (x :: rest) -> holds v g = true ->
  exists set, In set (cases x g) /\ depends (set g) rest /\ holds v (set g) = true.
Proof.
  intros D H; destruct x as [u l | u]; unfold cases.
  - set (ls := collect location_eq (target_of u) g []).
    set (t := if in_dec location_eq (pick v u) ls then pick v u else another ls).
    exists (set_pick u t); split; [|split].
    + apply in_map, in_or_app; unfold t; destruct (in_dec location_eq (pick v u) ls); simpl; auto.
    + intros a b E; rewrite !holds_set_pick; apply D; intros [w m | w] I; simpl in *.
      * unfold put; destruct (place_eq w u); auto. apply (E (Picks w m)); destruct I; [congruence | auto].
      * apply (E (Symbol w)); destruct I; [congruence | auto].
    + rewrite holds_set_pick, <- H; apply eval_occurs; intros [w m | w] O; simpl; auto.
      unfold put; destruct (place_eq w u) as [-> |]; auto.
      assert (I : In m ls).
      { apply collect_finds; right; exists (Picks u m); simpl; destruct (place_eq u u); tauto. }
      unfold t; destruct (in_dec location_eq (pick v u) ls); auto.
      f_equal; transitivity false; [|symmetry]; apply same_location_false; intros <-; [now apply another_is_new in I | auto].
  - exists (set_symbol u (symbol v u)); split; [apply in_map, value_is_listed | split].
    + intros a b E; rewrite !holds_set_symbol; apply D; intros [w m | w] I; simpl in *.
      * apply (E (Picks w m)); destruct I; [congruence | auto].
      * unfold symbol; simpl; unfold put; destruct (place_eq w u); auto. apply (E (Symbol w)); destruct I; [congruence | auto].
    + rewrite holds_set_symbol, <- H; apply same_truth, compute_ext; intros [w m | w]; simpl; auto.
      unfold symbol; simpl; unfold put; destruct (place_eq w u) as [-> |]; auto. apply value_is_listed.
Qed.

Lemma search_complete variables v : forall g, depends g variables -> holds v g = true -> search variables g = true.
Proof.
  induction variables as [|x rest IH]; intros g D H.
  - rewrite (D v (Valuation (fun _ => Null) (fun _ => 0%Z))) in H by (intros ? []). now destruct g.
  - assert (C : existsb (fun set => search rest (set g)) (cases x g) = true).
    { apply existsb_exists; destruct (some_case _ _ _ _ D H) as (set & ? & ? & ?); eauto. }
    destruct g; auto.
Qed.

Theorem solve_decides : decides solve.
Proof.
  intros g; split; [apply search_sound|]. intros [v H]; apply (search_complete _ v); auto.
  intros a b E; apply eval_occurs; intros x O; apply E; rewrite <- in_rev; apply collect_finds; eauto.
Qed.
