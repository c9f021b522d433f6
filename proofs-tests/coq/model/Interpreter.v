(* SPDX-License-Identifier: Apache-2.0 *)
(** A definitional interpreter, which specifies the rules that all policies share. It has no frames and no effects.

    The theorems that compare two policies hold even if a shared rule is wrong, because both sides then use it. *)
From Heapsum Require Export Concrete.

Record world := World { locals : environment location Z; memory : heap; made : nat }.
Inductive result := Value (v : value location Z) (w : world) | Error (why : failure) (h : heap) | OutOfFuel.

Definition and_then (r : result) (next : value location Z -> world -> result) := match r with Value v w => next v w | _ => r end.
Local Notation "'do' v w <- r ; next" := (and_then r (fun v w => next)) (at level 200, v name, w name, r at level 100).

Section Interpreter.
  Context (p : program) (limits : bounds).
  Implicit Types (v : value location Z) (w : world).

  Definition error why w := Error why (memory w).
  Definition answer (b : bool) w := Value (Scalar (Z.b2z b)) w.
  Definition with_locals e w := World e (memory w) (made w).
  Definition assigned x v w := with_locals (fun y => if y =? x then Some v else locals w y) w.
  Definition as_scalar v w next := match v with Scalar a => next a | Ref _ => error Stuck w end.
  Definition as_reference v w next := match v with Ref l => next l | Scalar _ => error Stuck w end.
  Definition as_object v w next := as_reference v w (fun l => if same_location l Null then error NullDereference w else next l).
  Definition test_of v w yes no := as_scalar v w (fun a => if Z.odd a then yes else no).

  Definition unary_result (op : unary) (a : Z) : Z :=
    match op with
    | LogicalNot => Z.b2z (a =? 0)%Z
    | Negate => numbers p Minus 0 a
    | Complement => numbers p BitXor a (-1)
    | Absolute => numbers p Distance a 0
    end%Z.

  Definition binary_result (op : binary) v0 v1 w : result :=
    let number o a b := Value (Scalar (numbers p o a b)) w in
    match v0, v1, op with
    | Ref a, Ref b, Equals => answer (same_location a b) w
    | Scalar a, Scalar b, Equals => answer (a =? b)%Z w
    | Scalar a, Scalar b, Arithmetic o => if divides o && (b =? 0)%Z then error DivisionByZero w else number o a b
    | Scalar a, Scalar b, Compare Less => number Below a b
    | Scalar a, Scalar b, Compare LessEqual => number AtMost a b
    | Scalar a, Scalar b, Compare Greater => number Below b a
    | Scalar a, Scalar b, Compare GreaterEqual => number AtMost b a
    | _, _, _ => error Stuck w
    end.

  Section Forms.
    (** [inner] interprets subexpressions and method bodies, under a call stack. *)
    Context (inner : list method -> expr -> world -> result) (calls : list method).
    Notation run := (inner calls).

    Fixpoint sequence (es : list expr) w : result :=
      match es with [] => Value (Ref Null) w | [e] => run e w | e :: rest => do _ w <- run e w; sequence rest w end.

    Fixpoint iterate (e0 e1 : expr) (allowed : nat) w : result :=
      do v w <- run e0 w;
      test_of v w (match allowed with 0 => error Cut w | S n => do _ w <- run e1 w; iterate e0 e1 n w end) (answer false w).

    Definition run_method (m : method) values w : result :=
      if unwind limits <=? count_occ Nat.eq_dec calls m then error Cut w else
      match nth_error (bodies p) m with
      | Some body => do v after <- inner (m :: calls) body (with_locals (nth_error values) w); Value v (with_locals (locals w) after)
      | None => error Stuck w
      end.

    Fixpoint call (target : callee) values (arguments : list expr) w : result :=
      match arguments, target, values with
      | e :: rest, _, _ => do v w <- run e w; call target (values ++ [v]) rest w
      | [], Static m, _ => run_method m values w
      | [], Direct m, v :: _ => as_object v w (fun _ => run_method m values w)
      | [], Virtual table, v :: _ => as_object v w (fun l =>
          match find (fun row => is_instance l (snd row)) table with Some (m, _) => run_method m values w | None => error Stuck w end)
      | [], _, [] => error Stuck w
      end.

    Definition interpret_form (e : expr) w : result :=
      match e with
      | Var x => match locals w x with Some v => Value v w | None => error Stuck w end
      | NullLiteral => Value (Ref Null) w
      | ScalarLiteral a => Value (Scalar a) w
      | New c => Value (Ref (Allocated c (made w))) (World (locals w) (memory w) (1 + made w))
      | ReadField e f => do v w <- run e w; as_object v w (fun l => Value (concrete_read (memory w) l f) w)
      | ReadStatic f | Argument f => Value (concrete_read (memory w) Roots f) w
      | WriteField x f e => do v w <- run e w;
          let stored l := Value v (World (locals w) (concrete_write (memory w) l f v) (made w)) in
          match option_map (locals w) x with None => stored Roots | Some (Some base) => as_object base w stored | _ => error Stuck w end
      | Assign x e => do v w <- run e w; Value v (assigned x v w)
      | Unary op e => do v w <- run e w; as_scalar v w (fun a => Value (Scalar (unary_result op a)) w)
      | Binary op e0 e1 => do v0 w <- run e0 w; do v1 w <- run e1 w; binary_result op v0 v1 w
      | If e0 e1 e2 => do v w <- run e0 w; test_of v w (run e1 w) (run e2 w)
      | AndAlso e0 e1 => do v w <- run e0 w; test_of v w (run e1 w) (answer false w)
      | OrElse e0 e1 => do v w <- run e0 w; test_of v w (answer true w) (run e1 w)
      | While e0 e1 => iterate e0 e1 (unwind limits) w
      | Assert e => do v w <- run e w; test_of v w (answer true w) (error AssertionFailure w)
      | Assume e => do v w <- run e w; test_of v w (answer true w) (error Excluded w)
      | InstanceOf e cs => do v w <- run e w; as_reference v w (fun l => answer (is_instance l cs) w)
      | Cast e cs => do v w <- run e w;
          as_reference v w (fun l => if same_location l Null || is_instance l cs then Value v w else error ClassCast w)
      | LetIn x e0 e1 => do v w <- run e0 w; run e1 (assigned x v w)
      | Invoke e target arguments => call target [] (e :: arguments) w
      | Begin es => sequence es w
      end.
  End Forms.

  Fixpoint interpret (fuel : nat) : list method -> expr -> world -> result :=
    match fuel with 0 => fun _ _ _ => OutOfFuel | S n => interpret_form (interpret n) end.

  Definition interpret_program (fuel : nat) (input : heap) : result :=
    let w := World (nth_error [Ref (this_of p)]) (initial (concrete input)) 0 in
    match nth_error (bodies p) (entry p) with
    | Some body => interpret fuel [entry p] (with_arguments 1 (parameters p) body) w
    | None => error Stuck w
    end.
End Interpreter.

(** The outcome and the final heap, unless the fuel ran out. *)
Definition ending (r : result) : option (command location Z * heap) :=
  match r with Value v w => Some (Returned v, memory w) | Error why h => Some (Failed why, h) | OutOfFuel => None end.
