(* SPDX-License-Identifier: Apache-2.0 *)
(** The result of an operation on ints is the one int that is congruent to the unbounded result. *)
From Heapsum Require Import Integers.
From Coq Require Import ZArith Lia.
Local Open Scope Z_scope.

Lemma wraps o a b c : int32 o a b = c <-> is_int c /\ exists n, c = unbounded o a b + n * 2 ^ 32.
Proof.
  unfold int32, wrap, is_int; generalize (unbounded o a b); intros x.
  split; [intros <-; split; [|exists (- ((x + 2 ^ 31) / 2 ^ 32))] | intros (? & n & ?)]; Z.div_mod_to_equations; lia.
Qed.
