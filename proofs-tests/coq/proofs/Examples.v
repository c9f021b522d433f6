(* SPDX-License-Identifier: Apache-2.0 *)
(** Facts by computation. *)
From Heapsum Require Import Representation Solver Programs Runs.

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
  well_typed one_node /\ within one_node 1 /\ exists c, final (concrete one_node) figure_1 (Bounds 1 1) c.
Proof.
  split; [|split].
  - intros l f; cbn [references one_node]; unfold put; destruct (place_eq _ _) as [[= _ ->] |]; auto. right; exists 1, 1; simpl; auto.
  - assert (Two : forall l f c, object_at one_node (Input l f c) = Null \/ object_at one_node (Input l f c) = Given 1 1).
    { intros l f c; cbn [object_at references initial concrete one_node]; unfold put.
      destruct (is_allocated _); auto. destruct (place_eq _ _); auto. }
    intros [| | | | |[| | | | |l f c] g d] D; try (simpl; auto; fail). exfalso; cbn [route map] in D.
    apply NoDup_cons_iff in D as [A E]; apply NoDup_cons_iff in E as [B _].
    cbn [In] in A, B; destruct (Two l f c), (Two (Input l f c) g d); intuition congruence.
  - assert (F : exists d, flows (concrete one_node) figure_1 (Bounds 1 1) 500 = Some [d]) by (eexists; vm_compute; reflexivity).
    destruct F as [d F]; destruct (proj1 (flows_are_flows _ _ _ _ _ F d) (or_introl eq_refl)) as (c & C & _); now exists c.
Qed.

Lemma second_node_reports :
  let report k := let limits := Bounds k 1 in let P := summary solve second_node limits in
    option_map (map (fun b => (left_out limits (initialised (store b)), returns b)))
               (explore P second_node limits 100 [start P second_node] []) in
  report 1 = Some [(true, true); (false, true)] /\ report 2 = Some [(false, true); (false, true)].
Proof. split; vm_compute; reflexivity. Qed.
