(* SPDX-License-Identifier: Apache-2.0 *)
(** The theory of Javalite's int: 32 bits in two's complement, as in Java. No proof about heaps imports this file. *)
From Heapsum Require Export Syntax.
Local Open Scope Z_scope.

Definition int_type : type := Range (2 ^ 31) (2 ^ 31 - 1).
Definition is_int (a : Z) : Prop := - 2 ^ 31 <= a < 2 ^ 31.
Definition wrap (a : Z) : Z := (a + 2 ^ 31) mod 2 ^ 32 - 2 ^ 31.

(** The result before it wraps. A shift uses the low five bits of its distance. *)
Definition unbounded (o : operation) (a b : Z) : Z :=
  match o with
  | Plus => a + b
  | Minus => a - b
  | Times => a * b
  | Quotient => Z.quot a b
  | Remainder => Z.rem a b
  | BitAnd => Z.land a b
  | BitOr => Z.lor a b
  | BitXor => Z.lxor a b
  | ShiftLeft => a * 2 ^ (b mod 32)
  | ShiftRight => a / 2 ^ (b mod 32)
  | ShiftUnsigned => (a mod 2 ^ 32) / 2 ^ (b mod 32)
  | Distance => Z.abs (a - b)
  | Below => Z.b2z (a <? b)
  | AtMost => Z.b2z (a <=? b)
  end.

Definition int32 : theory := fun o a b => wrap (unbounded o a b).
