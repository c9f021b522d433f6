(* SPDX-License-Identifier: Apache-2.0 *)
(** The theorems. They hold for every program, well-typed or not, all bounds, and any number of steps.
    Every term in a statement is defined in model/; the relations are in model/Representation.v. *)
From Heapsum Require Import Representation Solver Programs.
From Heapsum Require Solving Bisimulation Exactness Examples.

Section Theorems.
  Context (sat : guard -> bool) (sat_is_right : decides sat) (p : program) (limits : bounds).
  Notation lazy := (lazy sat p limits).
  Notation summary := (summary sat p limits).

  (** Theorem 6 and coverage: under each model of the path, each reference points to exactly one location, which exists. *)
  Theorem mutual_exclusion_and_coverage : forall b v r,
    reachable summary p limits b -> holds v (path (store b)) = true -> has_reference v b r ->
    exists l, points v r l /\ (l = Uninitialised \/ holds v (exists_under (store b) l) = true).
  Proof. exact (Bisimulation.references_point sat sat_is_right p limits). Qed.

  (** The path of a reachable summary state has a model. *)
  Theorem paths_are_satisfiable : forall b, reachable summary p limits b -> exists v, holds v (path (store b)) = true.
  Proof. exact (SummaryRules.summary_satisfiable sat sat_is_right p limits). Qed.

  (** Theorem 10: the initial summary state represents the initial lazy state. *)
  Theorem bisimulation_start : represented (start lazy p) (start summary p).
  Proof. exact (Bisimulation.starts_represented sat sat_is_right p limits). Qed.

  (** Theorem 10, forward: the summary matches each lazy step. *)
  Theorem bisimulation_forward : forall a b a',
    reachable lazy p limits a -> represented a b -> In a' (step lazy p limits a) ->
    exists b', In b' (step summary p limits b) /\ represented a' b'.
  Proof. exact (Bisimulation.forward sat sat_is_right p limits). Qed.

  (** Theorem 10, backward: a summary step is matched by each represented lazy state that shares a model with its result. *)
  Theorem bisimulation_backward : forall a b b' v,
    represented a b -> In b' (step summary p limits b) -> lazy_holds v (store a) -> holds v (path (store b')) = true ->
    exists a', In a' (step lazy p limits a) /\ represented a' b' /\ lazy_holds v (store a').
  Proof. exact (Bisimulation.backward sat sat_is_right p limits). Qed.

  (** Such a lazy state exists for each summary step (D13). *)
  Theorem bisimulation_backward_exists : forall b b', reachable summary p limits b -> In b' (step summary p limits b) ->
    exists a a', reachable lazy p limits a /\ represented a b /\ In a' (step lazy p limits a) /\ represented a' b'.
  Proof. exact (Bisimulation.backward_exists sat sat_is_right p limits). Qed.

  (** Corollary 11: both policies have the same control flows. *)
  Theorem same_flows : forall d, has_flow lazy p limits d <-> has_flow summary p limits d.
  Proof. exact (Bisimulation.flows_agree sat sat_is_right p limits). Qed.

  (** Corollary 12: each control flow has exactly one final summary state. *)
  Theorem one_final_state_per_flow : forall d, has_flow lazy p limits d -> exists! b, final summary p limits b /\ decisions b = d.
  Proof. exact (Bisimulation.one_final_state sat sat_is_right p limits). Qed.

  (** Exactness: a well-typed input within the bound k, on which the concrete run ends, satisfies a final summary path. *)
  Theorem exactness_some_path : forall input c,
    well_typed input -> within input (bound_k limits) -> final (concrete input) p limits c ->
    exists b, final summary p limits b /\ satisfies input b.
  Proof. exact (Exactness.exact_complete sat sat_is_right p limits). Qed.

  (** No input satisfies two final summary paths. *)
  Theorem exactness_one_path : forall input a b,
    final summary p limits a -> final summary p limits b -> satisfies input a -> satisfies input b -> a = b.
  Proof. exact (Exactness.exact_unique sat sat_is_right p limits). Qed.

  (** The concrete run of an input has the decisions, the outcome, the value and the final heap of the path that it satisfies. *)
  Theorem exactness_same_result : forall input b v, final summary p limits b -> satisfies_by input v (store b) ->
    exists c, final (concrete input) p limits c /\ same_result input v b c.
  Proof. exact (Exactness.exact_sound sat sat_is_right p limits). Qed.
End Theorems.

(** The procedure [solve] meets the specification of a solver. *)
Theorem solver_is_right : decides solve.
Proof. exact Solving.solve_decides. Qed.

(** With the paper's 𝕌ℕ, a summary has a control flow that lazy initialisation does not have (D1). *)
Theorem published_rule_is_wrong : let p := partly_written in let limits := Bounds 1 1 in
  exists d, has_flow (published solve p limits) p limits d /\ ~ has_flow (lazy solve p limits) p limits d.
Proof. exact Examples.published_has_another_flow. Qed.

(** Figure 1 has 4 flows at k = 1 and 10 at k = 2, not counting the paths that --unwind cuts. *)
Theorem figure_1_flows : complete_paths (summary solve figure_1) 1 = Some 4 /\ complete_paths (summary solve figure_1) 2 = Some 10.
Proof. exact Examples.figure_1_counts. Qed.

(** A list of one node meets the hypotheses of exactness at k = 1. *)
Theorem one_node_is_an_input :
  well_typed one_node /\ within one_node 1 /\ exists c, final (concrete one_node) figure_1 (Bounds 1 1) c.
Proof. exact Examples.one_node_is_admitted. Qed.
