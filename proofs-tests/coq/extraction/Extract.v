(* SPDX-License-Identifier: Apache-2.0 *)
(** Writes rules.ml, which driver.ml runs. *)
From Coq Require Import Extraction ExtrOcamlBasic.
From Heapsum Require Import Inputs Solver.

Extraction "rules.ml" start step ended concrete lazy summary solve object_at valuation_of holds left_out.
