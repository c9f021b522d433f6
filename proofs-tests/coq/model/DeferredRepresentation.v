(* SPDX-License-Identifier: Apache-2.0 *)
(** The relations in the theorems on deferred sets. They evaluate the terms on the inputs of a lazy state. *)
From Heapsum Require Export Deferred Representation.

Definition input_of (a : lazy_store) (input : heap) : Prop := well_typed input /\ fits input a.

(** On each input of a, the term has the lazy value, whatever the path does later. *)
Definition term_agrees (a : lazy_store) (t : trace) (l : location) (r : term) : Prop :=
  there a l /\ forall input later, input_of a input -> object_of (versions input (later ++ t)) r = object_at input l.
Definition test_agrees (a : lazy_store) (t : trace) (x : formula place) (c : formula test) : Prop :=
  forall input later, input_of a input -> compute (test_value (versions input (later ++ t))) c = compute (scalar_at input) x.

Section Agreement.
  Context (p : program) (limits : bounds).

  (** On this input, some read of the trace was at the edge of k. *)
  Fixpoint reached_edge (input : heap) (t : trace) : bool :=
    match t with
    | [] => false
    | Loaded f base _ :: older => at_edge p limits input older base f || reached_edge input older
    | _ :: older => reached_edge input older
    end.
  Definition lazy_left_out (a : lazy_store) : bool := left_out limits (map fst (choices a)).

  (** On this input, the deferred store is the lazy store. *)
  Record stores_agree (input : heap) (a : lazy_store) (b : deferred_store) : Prop := {
    agree_model : is_model p limits input (events b);
    agree_heap : heaps_match input a (heap_after input (events b));
    (* The classes are the objects of the lazy store, and a depth is the length of the access path that discovered one. *)
    agree_depth : forall o d, depth p input (events b) o = Some d <-> exists l, there a l /\ object_at input l = o /\ chain l = d;
    agree_touched : forall o f,
      touched input (events b) (o, f) = true <-> exists l, fields a (l, f) <> None /\ object_at input l = o;
    agree_edge : reached_edge input (events b) = lazy_left_out a;
    agree_flag : lazy_left_out a = true -> heaps_left_out b = true
  }.

  (** a ⊏ b: each input of the lazy state makes the deferred state that lazy state. *)
  Definition instance_of (a : lazy_state) (b : deferred_state) : Prop :=
    (forall input, input_of (store a) input -> stores_agree input (store a) (store b)) /\ decisions a = decisions b /\
    registers_match (term_agrees (store a) (events (store b))) (test_agrees (store a) (events (store b))) (regs a) (regs b).

  Definition takes (input : heap) (b : deferred_state) : Prop := is_model p limits input (events (store b)).
End Agreement.

(** Exactness: on this input, the deferred state has the decisions, the outcome, the value and the heap of the concrete state. *)
Definition evaluates_to (input : heap) (b : deferred_state) (c : state location Z heap) : Prop :=
  let t := events (store b) in
  decisions b = decisions c /\
  controls_match (fun r o => object_of (versions input t) r = o) (fun x y => compute (test_value (versions input t)) x = y)
                 (control (regs b)) (control (regs c)) /\
  forall u, references (heap_after input t) u = references (store c) u /\ scalars (heap_after input t) u = scalars (store c) u.
