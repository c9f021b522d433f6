(* SPDX-License-Identifier: Apache-2.0 *)
(** Writes rules.ml, which driver.ml runs. *)
From Coq Require Import Extraction ExtrOcamlBasic.
From Heapsum Require Import Deferred Integers Solver.

Extraction "rules.ml" start step ended concrete lazy summary deferred solve int32 int_type bool_type
  target_at scalar_at valuation_of holds value_under left_out meets heap_after length_field element no_exceptions.
