(* SPDX-License-Identifier: Apache-2.0 *)
(* The formulas are trees, so a few programs need too much work. It is counted in steps, nodes of queries and reads of an input. *)
exception Too_large

(* The limit applies to each policy, to each heap, and to the resources of Z3 in each query. *)
let limit = ref 0
let left = ref 0
let renew () = left := !limit
let spend () = decr left; if !left < 0 then raise Too_large
