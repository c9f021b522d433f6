(* SPDX-License-Identifier: Apache-2.0 *)
(** Facts by computation. *)
From Heapsum Require Import Representation Solver Programs Runs.
From Coq Require Import Lia.

Lemma figure_1_counts : complete_paths (summary solve figure_1) 1 = Some 4 /\ complete_paths (summary solve figure_1) 2 = Some 10.
Proof. split; vm_compute; reflexivity. Qed.

(** y.f is not this, and yet y = x: the write x.f := this is lost. *)
Lemma published_has_another_flow : let p := partly_written in let limits := Bounds 1 1 in
  exists d, has_flow (published solve p limits) p limits d /\ ~ has_flow (lazy solve p limits) p limits d.
Proof.
  cbv zeta.
  exists [(Equality, true); (Branch, false); (Equality, false); (NullCheck, false); (NullCheck, false); (NullCheck, false)].
  split; (erewrite <- (flows_are_flows _ _ _ 500); [|vm_compute; reflexivity]); simpl; [tauto | intuition discriminate].
Qed.

Lemma one_node_is_admitted :
  well_typed one_node /\ within one_node figure_1 1 /\ exists c, final (concrete one_node) figure_1 (Bounds 1 1) c.
Proof.
  split; [|split].
  - intros l f; cbn [references one_node]; unfold put; destruct (place_eq _ _) as [[= _ ->] |]; auto. right; exists 1, 1; simpl; auto.
  - assert (Two : forall l f c, object_at one_node (Input l f c) = Null \/ object_at one_node (Input l f c) = Given 1 1).
    { intros l f c; cbn [object_at references initial concrete one_node]; unfold put.
      destruct (is_allocated _); auto. destruct (place_eq _ _); auto. }
    intros [| | | | |[| | | | |l f c] g d] _ D; try (simpl; auto; fail). exfalso; cbn [route map] in D.
    apply NoDup_cons_iff in D as [A E]; apply NoDup_cons_iff in E as [B _].
    cbn [In] in A, B; destruct (Two l f c), (Two (Input l f c) g d); intuition congruence.
  - assert (F : exists d, flows (concrete one_node) figure_1 (Bounds 1 1) 500 = Some [d]) by (eexists; vm_compute; reflexivity).
    destruct F as [d F]; destruct (proj1 (flows_are_flows _ _ _ _ _ F d) (or_introl eq_refl)) as (c & C & _); now exists c.
Qed.

(** The objects along each rooted access path of the tree that visits no object twice, from its end. *)
Definition tree_routes : list (list location) :=
  [Roots] :: map (fun nodes => map (Given 1) nodes ++ [Given 0 0]) [[]; [1]; [2; 1]; [3; 1]; [4; 2; 1]; [5; 2; 1]; [6; 3; 1]; [7; 3; 1]].

Lemma tree_route p l : entry_class p = 0 -> is_rooted p l ->
  NoDup (Null :: map (object_at full_tree) (route l)) -> In (map (object_at full_tree) (route l)) tree_routes.
Proof.
  intros E; induction l as [| | | | |l IH f c]; cbn [is_rooted]; unfold this_of; rewrite ?E; [intros [R | R] _; try discriminate R; try injection R as -> ->; simpl; auto .. |].
  intros R D; cbn [route map] in *; assert (New := NoDup_remove_2 [Null] _ _ D); specialize (IH R (NoDup_remove_1 [Null] _ _ D)).
  assert (Last : object_at full_tree l = hd Null (map (object_at full_tree) (route l))) by now destruct l.
  revert New; cbn [object_at]; rewrite Last; revert IH; generalize (map (object_at full_tree) (route l)); clear; intros objects.
  cbn [references initial concrete full_tree fst]; destruct (type_eq _ _); [|destruct (is_allocated _); simpl; tauto].
  generalize (field_number f); intros n I; repeat destruct I as [<- | I]; try easy; destruct n as [|[|[|[]]]]; cbv; tauto.
Qed.

Lemma full_tree_is_admitted p : entry_class p = 0 -> well_typed full_tree /\ within full_tree p 3 /\ ~ within full_tree p 2.
Proof.
  intros E; split; [|split].
  - intros l f; cbn [references full_tree]; unfold classes_of, field_class; destruct (type_eq _ _) as [-> |]; auto.
    assert (Nodes : exists ns, tree_links l = map tree_node ns).
    { destruct l as [| | | |[|[]] n|]; try (now exists []); [destruct n; [now exists [1] | now exists []]|].
      unfold tree_links; destruct (same_location _ _); [now eexists [_; _; _] | now exists []]. }
    destruct Nodes as [ns ->]; rewrite (map_nth tree_node ns 0); unfold tree_node; destruct (_ && _); simpl; eauto 6.
  - intros l R D; apply (tree_route p l E R) in D.
    assert (L : length (map (object_at full_tree) (route l)) = S (chain l)) by (clear; induction l; simpl; auto).
    repeat destruct D as [D | D]; try easy; rewrite <- D in L; apply Nat.leb_le; simpl in L; lia.
  - intros W; set (down l := Input l (Field 0 (Classes [1])) 1).
    enough (false = true) by easy. apply (W (down (down (down (Given 0 0))))); [left; unfold this_of; now rewrite E|].
    cbv; repeat constructor; simpl; intuition discriminate.
Qed.

Lemma second_node_reports :
  let report (k : nat) := let limits := Bounds k 1 in let P := summary solve second_node limits in
    option_map (map (fun b => (left_out limits (initialised (store b)), returns b)))
               (explore P second_node limits 100 [start P second_node] []) in
  report 1 = Some [(true, true); (false, true)] /\ report 2 = Some [(false, true); (false, true)].
Proof. split; vm_compute; reflexivity. Qed.

Lemma one_element_counts : let limits := Bounds 2 1 in
  option_map (@length flow) (flows (summary solve one_element limits) one_element limits 200) = Some 3 /\
  option_map (@length flow) (flows (lazy solve one_element limits) one_element limits 200) = Some 8.
Proof. split; vm_compute; reflexivity. Qed.
