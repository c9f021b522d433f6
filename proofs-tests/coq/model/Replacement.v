(* SPDX-License-Identifier: Apache-2.0 *)
(** Replacing the guards of a summary state by guards that are equivalent under its path. *)
From Heapsum Require Export Representation.

Definition equivalent_under (phi g h : guard) : Prop := forall v, holds v phi = true -> holds v g = holds v h.
Definition equal_under (phi g h : guard) : Prop := forall v, holds v phi = true -> value_under v g = value_under v h.

(** Cells may also be joined, reordered, and dropped where φ refutes them. *)
Definition equivalent_references (phi : guard) (r q : reference) : Prop :=
  forall v l, holds v phi = true -> may_point v q l <-> may_point v r l.

(** The path itself must keep its models. *)
Record equivalent_stores (s t : summary_store) : Prop := {
  equivalent_path : forall v, holds v (path t) = holds v (path s);
  equivalent_cells : forall u, equivalent_references (path s) (cells s u) (cells t u);
  equivalent_contents : forall u, equal_under (path s) (contents s u) (contents t u);
  equivalent_exists : forall l, equivalent_under (path s) (exists_under s l) (exists_under t l);
  equal_inputs : inputs t = inputs s;
  equal_initialised : initialised t = initialised s
}.

(** Any number of guards may differ: in the store, the control, the environment and the continuation. *)
Definition equivalent_states (b c : summary_state) : Prop :=
  equivalent_stores (store b) (store c) /\ decisions b = decisions c /\
  registers_match (equivalent_references (path (store b))) (equal_under (path (store b))) (regs b) (regs c).

Definition with_cell (b : summary_state) u r : summary_state := State (regs b) (set_cell (store b) u r) (decisions b).
Definition drop_refuted sat u (b : summary_state) : summary_state :=
  with_cell b u (filter (fun c => may_hold sat (store b) (fst c)) (cells (store b) u)).

(** The states of a summary run in which [simplify] follows each step. *)
Inductive simplified sat p limits (simplify : summary_state -> summary_state) : summary_state -> Prop :=
| simplified_start : simplified sat p limits simplify (start (summary sat p limits) p)
| simplified_step b c :
    simplified sat p limits simplify b -> In c (step (summary sat p limits) p limits b) -> simplified sat p limits simplify (simplify c).
