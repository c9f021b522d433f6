(* SPDX-License-Identifier: Apache-2.0 *)
(** Deferred sets: a read makes one term, a write one log entry, and a decision at most one literal. *)
From Heapsum Require Export Trace.

Record deferred_store := DeferredStore { events : trace; heaps_left_out : bool }.
Definition deferred_state := state term (formula test) deferred_store.

Section Deferred.
  Context (may : trace -> goal -> bool).

  Definition record (e : event) (s : deferred_store) := DeferredStore (e :: events s) (heaps_left_out s).

  (** A read neither forks nor ends the path. Its only query sets the flag. *)
  Definition deferred_read (s : deferred_store) (base : term) (f : field) : deferred_store * deferred_value :=
    let n := length (write_log f (events s)) in
    match field_class f with
    | None => (s, Scalar (Atom (Content f base n)))
    | Some _ => (DeferredStore (Loaded f base n :: events s) (heaps_left_out s || may (events s) (Edge base f)), Ref (Load f base n))
    end.

  Definition deferred_write (s : deferred_store) (base : term) (f : field) (v : deferred_value) := record (Stored Yes f base v) s.

  (** A forced decision adds no literal, even if only the bound forces it. *)
  Definition deferred_sides (s : deferred_store) (c : formula test) : list (deferred_store * bool) :=
    if may (events s) (Holds c)
    then if may (events s) (Holds (Not c)) then [(record (Literal c) s, true); (record (Literal (Not c)) s, false)] else [(s, true)]
    else [(s, false)].

  Definition deferred : policy term (formula test) deferred_store := {|
    certain := Known;
    constant := numeral;
    same_reference a b := Atom (Same a b);
    operate := applied;
    passes r t := Atom (Passes r t);
    initial := DeferredStore [] false;
    decide := deferred_sides;
    read s base f := [deferred_read s base f];
    write := deferred_write;
    select := if_then_else;
    select_reference s c a b := [(s, Choice c a b)];
    write_if s c base f v := [record (Stored c f base v) s]
  |}.
End Deferred.
