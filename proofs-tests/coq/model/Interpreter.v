(* SPDX-License-Identifier: Apache-2.0 *)
(** A definitional interpreter, which specifies the rules that all policies share. It has no frames and no effects.

    The theorems that compare two policies hold even if a shared rule is wrong, because both sides then use it. *)
From Heapsum Require Export Concrete.

Record world := World { locals : environment location Z; memory : heap; made : nat }.
(** Nothing catches an [Error]. *)
Inductive result := Value (v : value location Z) (w : world) | Abrupt (x : abrupt location) (w : world) | Error (why : failure) (h : heap) | OutOfFuel.

Definition on_completion (r : result) next handle : result := match r with Value v w => next v w | Abrupt x w => handle x w | _ => r end.
Notation and_then r next := (on_completion r next Abrupt).
Local Notation "'do' v w <- r ; next" := (and_then r (fun v w => next)) (at level 200, v name, w name, r at level 100).

Section Interpreter.
  Context (p : program) (limits : bounds).
  Implicit Types (v : value location Z) (w : world).

  Definition error why w := Error why (memory w).
  Definition run_time_error why w := Abrupt (Raised why None) w.
  Definition answer (b : bool) w := Value (Scalar (Z.b2z b)) w.
  Definition with_locals e w := World e (memory w) (made w).
  Definition with_field l f v w := World (locals w) (concrete_write (memory w) l f v) (made w).
  Definition with_new_object w := World (locals w) (memory w) (1 + made w).
  Definition assigned x v w := with_locals (fun y => if y =? x then Some v else locals w y) w.
  Definition as_scalar v w next := match v with Scalar a => next a | Ref _ => error Stuck w end.
  Definition as_reference v w next := match v with Ref l => next l | Scalar _ => error Stuck w end.
  Definition as_object v w next := as_reference v w (fun l => if same_location l Null then run_time_error NullDereference w else next l).
  Definition test_of v w yes no := as_scalar v w (fun a => if Z.odd a then yes else no).

  Definition detailed_error why (operand size : Z) w : result :=
    let store w (d : field * detail) :=
      with_field (Allocated (error_class (errors p) why) (made w)) (fst d) (Scalar (match snd d with BadOperand => operand | BadLength => size end)) w in
    match details (errors p) why with
    | [] => run_time_error why w
    | all => let w := fold_left store all w in Abrupt (Raised why (Some (made w))) (with_new_object w)
    end.

  Definition new_array (a : array) (n : Z) w : result :=
    let l := Allocated (array_class a) (made w) in
    if Z.odd (numbers p AtMost 0 n)%Z
    then if Z.odd (numbers p AtMost n (Z.of_nat (longest a)))
         then Value (Ref l) (with_new_object (with_field l (length_field a) (Scalar n) w))
         else error Cut w
    else detailed_error NegativeSize n n w.

  (** The second test fails only in a theory that misjudges the order, or after a write to the length. *)
  Definition with_element (a : array) v (i : Z) w (next : location -> field -> result) (no_element : result) : result :=
    as_object v w (fun l =>
      let n := scalars (memory w) (l, length_field a) in
      if Z.odd (numbers p BitAnd (numbers p AtMost 0 i) (numbers p Below i n))
      then if (0 <=? i) && (i <? Z.of_nat (longest a)) then next l (element a (Z.to_nat i)) else no_element
      else detailed_error OutOfBounds i n w)%Z.

  Definition unary_result (op : unary) (a : Z) w : result :=
    let number n := Value (Scalar n) w in
    match op with
    | LogicalNot => answer (a =? 0) w
    | Negate => number (numbers p Minus 0 a)
    | Complement => number (numbers p BitXor a (-1))
    | Absolute => number (numbers p Distance a 0)
    | NewArray t => new_array t a w
    end%Z.

  Definition binary_result (op : binary) v0 v1 w : result :=
    let number o a b := Value (Scalar (numbers p o a b)) w in
    match v0, v1, op with
    | Ref a, Ref b, Equals => answer (same_location a b) w
    | Scalar a, Scalar b, Equals => answer (a =? b)%Z w
    | Scalar a, Scalar b, Arithmetic o => if divides o && (b =? 0)%Z then run_time_error DivisionByZero w else number o a b
    | Scalar a, Scalar b, Compare Less => number Below a b
    | Scalar a, Scalar b, Compare LessEqual => number AtMost a b
    | Scalar a, Scalar b, Compare Greater => number Below b a
    | Scalar a, Scalar b, Compare GreaterEqual => number AtMost b a
    | Ref _, Scalar i, ReadElement a =>
        with_element a v0 i w (fun l f => Value (concrete_read (memory w) l f) w) (Value (if element_type a then Ref Null else Scalar 0%Z) w)
    | Scalar i, _, WriteElement a x =>
        match locals w x with
        | Some base => with_element a base i w (fun l f => Value v1 (with_field l f v1 w)) (Value v1 w)
        | None => error Stuck w
        end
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
      test_of v w
        (match allowed with
         | 0 => error Cut w
         | S n => on_completion (run e1 w) (fun _ => iterate e0 e1 n)
                    (fun x => match x with Jumping Break => answer false | Jumping Continue => iterate e0 e1 n | _ => Abrupt x end)
         end)
        (answer false w).

    Fixpoint catch (handlers : list (list class * slot * expr)) (x : abrupt location) w : result :=
      match handlers with
      | [] => Abrupt x w
      | (cs, y, e) :: rest =>
          let try l after := if is_instance l cs then run e (assigned y (Ref l) after) else catch rest x w in
          match x with
          | Jumping _ => Abrupt x w
          | Thrown l => try l w
          | Raised why (Some n) => try (Allocated (error_class (errors p) why) n) w
          | Raised why None => try (Allocated (error_class (errors p) why) (made w)) (with_new_object w)
          end
      end.

    Definition run_method (m : method) values w : result :=
      if unwind limits <=? count_occ Nat.eq_dec calls m then error Cut w else
      match nth_error (bodies p) m with
      | Some body => on_completion (inner (m :: calls) body (with_locals (nth_error values) w))
                       (fun v after => Value v (with_locals (locals w) after)) (fun x after => Abrupt x (with_locals (locals w) after))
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
      | New c => Value (Ref (Allocated c (made w))) (with_new_object w)
      | ReadField e f => do v w <- run e w; as_object v w (fun l => Value (concrete_read (memory w) l f) w)
      | ReadStatic f | Argument f => Value (concrete_read (memory w) Roots f) w
      | WriteField x f e => do v w <- run e w;
          let stored l := Value v (with_field l f v w) in
          match option_map (locals w) x with None => stored Roots | Some (Some base) => as_object base w stored | _ => error Stuck w end
      | Assign x e => do v w <- run e w; Value v (assigned x v w)
      | Unary op e => do v w <- run e w; as_scalar v w (fun a => unary_result op a w)
      | Binary op e0 e1 => do v0 w <- run e0 w; do v1 w <- run e1 w; binary_result op v0 v1 w
      | If e0 e1 e2 => do v w <- run e0 w; test_of v w (run e1 w) (run e2 w)
      | AndAlso e0 e1 => do v w <- run e0 w; test_of v w (run e1 w) (answer false w)
      | OrElse e0 e1 => do v w <- run e0 w; test_of v w (answer true w) (run e1 w)
      | While e0 e1 => iterate e0 e1 (unwind limits) w
      | Assert e => do v w <- run e w; test_of v w (answer true w) (error AssertionFailure w)
      | Assume e => do v w <- run e w; test_of v w (answer true w) (error Excluded w)
      | InstanceOf e cs => do v w <- run e w; as_reference v w (fun l => answer (is_instance l cs) w)
      | Cast e cs => do v w <- run e w;
          as_reference v w (fun l => if same_location l Null || is_instance l cs then Value v w else run_time_error ClassCast w)
      | LetIn x e0 e1 => do v w <- run e0 w; run e1 (assigned x v w)
      | Invoke e target arguments => call target [] (e :: arguments) w
      | Begin es => sequence es w
      | Jump j => Abrupt (Jumping j) w
      | Throw e => do v w <- run e w; as_object v w (fun l => Abrupt (Thrown l) w)
      | Try e handlers finally =>
          let r := on_completion (run e w) Value (catch handlers) in
          match finally with
          | Some e1 => on_completion r (fun v w => do _ w <- run e1 w; Value v w) (fun x w => do _ w <- run e1 w; Abrupt x w)
          | None => r
          end
      end.
  End Forms.

  Fixpoint interpret (fuel : nat) : list method -> expr -> world -> result :=
    match fuel with 0 => fun _ _ _ => OutOfFuel | S n => interpret_form (interpret n) end.

  Definition escaped (x : abrupt location) : failure :=
    match x with
    | Thrown l => match find (fun c => is_instance l [c]) (throwables (errors p)) with Some c => Uncaught c | None => Stuck end
    | Raised why _ => why
    | Jumping _ => Stuck
    end.

  Definition interpret_program (fuel : nat) (input : heap) : result :=
    let w := World (nth_error [Ref (this_of p)]) (initial (concrete input)) 0 in
    match nth_error (bodies p) (entry p) with
    | Some body => on_completion (interpret fuel [entry p] (with_arguments 1 (parameters p) body) w) Value (fun x => error (escaped x))
    | None => error Stuck w
    end.
End Interpreter.

(** The outcome and the final heap, unless the fuel ran out. *)
Definition ending (r : result) : option (command location Z * heap) :=
  match r with Value v w => Some (Returned v, memory w) | Error why h => Some (Failed why, h) | _ => None end.
