(* SPDX-License-Identifier: Apache-2.0 *)
(** Facts by computation. *)
From Heapsum Require Import Representation Solver Programs Runs.

Lemma figure_1_counts : complete_paths (summary solve figure_1) 1 = Some 4 /\ complete_paths (summary solve figure_1) 2 = Some 10.
Proof. split; vm_compute; reflexivity. Qed.

(** y.f is not this, and yet y = x: the write x.f := this is lost. *)
Lemma published_has_another_flow : let p := partly_written in let limits := Bounds 1 1 in
  exists d, has_flow (published solve p limits) p limits d /\ ~ has_flow (lazy solve p limits) p limits d.
Proof.
  intros p limits.
  exists [(Equality, true); (Branch, false); (Equality, false); (NullCheck, false); (NullCheck, false); (NullCheck, false)].
  split; (erewrite <- (flows_are_flows _ _ _ 500); [|vm_compute; reflexivity]); simpl; [tauto | intuition discriminate].
Qed.
