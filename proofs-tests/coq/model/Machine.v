(* SPDX-License-Identifier: Apache-2.0 *)
(** The CEKS machine, for any policy: semantics/ceks/, semantics/common/ and semantics/machine.cpp.

    A rule is named after its card. It maps the registers (η, e, k) to an effect, which says what the policy has to
    decide, read or write. The policy owns the store (L, R, φ) and the representation of references and scalars. *)
From Heapsum Require Export Syntax.

Inductive value (R B : Type) := Ref (r : R) | Scalar (b : B).
Arguments Ref {R B}. Arguments Scalar {R B}.

(** A cast admits null, and instanceof does not. *)
Record class_test := ClassTest { admits_null : bool; admitted_classes : list class }.
Definition admits (t : class_test) (l : location) : bool := admits_null t && same_location l Null || is_instance l (admitted_classes t).

Record policy (R B S : Type) := Policy {
  certain : location -> R;
  constant : Z -> B;
  same_reference : R -> R -> B;
  operate : operator -> B -> B -> B;
  passes : R -> class_test -> B;
  initial : S;
  decide : S -> B -> list (S * bool);
  read : S -> R -> field -> list (S * value R B);
  write : S -> R -> field -> value R B -> S;
  (* An access to an element needs these. They act under a condition, which is no decision even if the policy forks on it. *)
  select : B -> B -> B -> B;
  select_reference : S -> B -> R -> R -> list (S * R);
  write_if : S -> B -> R -> field -> value R B -> list S
}.
Arguments certain {R B S}. Arguments constant {R B S}. Arguments same_reference {R B S}.
Arguments operate {R B S}. Arguments passes {R B S}. Arguments initial {R B S}. Arguments decide {R B S}.
Arguments read {R B S}. Arguments write {R B S}.
Arguments select {R B S}. Arguments select_reference {R B S}. Arguments write_if {R B S}.

Inductive decision_kind :=
| Equality | Branch | NullCheck | ZeroCheck | ClassCheck | Dispatch (m : method) | BoundsCheck | Recheck | Handler | UncaughtAs (c : class).
(** A control flow is a list of decisions, newest first. *)
Definition flow := list (decision_kind * bool).

(** Control that leaves frames. A run-time error has an object, by its number, only if its class has details. *)
Inductive abrupt (R : Type) := Jumping (j : jump) | Thrown (r : R) | Raised (why : failure) (object : option nat).
Arguments Jumping {R}. Arguments Thrown {R}. Arguments Raised {R}.

Section Registers.
  Context {R B : Type}.
  Notation value := (value R B).

  Definition environment := slot -> option value.

  Inductive frame :=
  | ReadOf (f : field)
  | WriteOf (x : option slot) (f : field)
  | AssignTo (x : slot)
  | LeftOf (op : binary) (e1 : expr)
  | RightOf (op : binary) (v0 : value)
  | ConditionOf (e1 e2 : expr)
  | BindIn (x : slot) (e1 : expr)
  | ArgumentOf (m : callee) (done : list value) (rest : list expr) (* the receiver is the first value *)
  | NextIn (rest : list expr)
  | PopTo (caller : environment)
  | OperandOf (op : unary)
  | CheckOf (why : failure)
  | LoopTest (e0 e1 : expr) (iterations : nat)
  | LoopBody (e0 e1 : expr) (iterations : nat)
  | InstanceTestOf (cs : list class)
  | CastOf (cs : list class)
  | LengthOf (a : array) (r : R) (index : B) (stored : option value)
  | ReadCases (a : array) (r : R) (index : B) (n : nat) (* the elements below n are left *)
  | BaseOf (f : field)
  | CaseOf (condition : B) (otherwise : value)
  | WriteCases (a : array) (r : R) (index : B) (n : nat)
  | DetailsOf (why : failure) (operand size : B) (rest : list (field * detail))
  | ThrowOf
  | TryOf (handlers : list (list class * slot * expr))
  | FinallyOf (e : expr)
  | PendingValue (v : value)
  | PendingLeave (x : abrupt R).

  Inductive command := Eval (e : expr) | Return (v : value) | Returned (v : value) | Failed (why : failure) | Leave (x : abrupt R).

  Record registers := Registers {
    control : command;
    env : environment;
    kont : list frame;
    active : list method; (* the call stack *)
    allocations : nat
  }.

  Inductive effect :=
  | Go (c : registers)
  | Decide (kind : decision_kind) (b : B) (if_true if_false : effect)
  | Read (r : R) (f : field) (c : registers) (* c then yields the content *)
  | Write (r : R) (f : field) (v : value) (c : registers)
  | Choose (b : B) (r0 r1 : R) (c : registers) (* c then yields r0 where b holds, and r1 elsewhere *)
  | WriteIf (b : B) (r : R) (f : field) (v : value) (c : registers).

  Definition set_control e c := Registers e (env c) (kont c) (active c) (allocations c).
  Definition set_kont k c := Registers (control c) (env c) k (active c) (allocations c).
  Definition bind x v c :=
    Registers (control c) (fun y => if y =? x then Some v else env c y) (kont c) (active c) (allocations c).
  Definition evals e c := set_control (Eval e) c.
  Definition yields v c := set_control (Return v) c.
  Definition fails why c := Go (set_control (Failed why) c).
  Definition leaves x c := Go (set_control (Leave x) c).
  Definition raises why c := leaves (Raised why None) c.
  Definition allocating c := Registers (control c) (env c) (kont c) (active c) (1 + allocations c).
  Definition push k c := set_kont (k :: kont c) c.
End Registers.
Arguments environment : clear implicits. Arguments frame : clear implicits. Arguments command : clear implicits.
Arguments registers : clear implicits. Arguments effect : clear implicits.

Record state (R B S : Type) := State { regs : registers R B; store : S; decisions : flow }.
Arguments State {R B S}. Arguments regs {R B S}. Arguments store {R B S}. Arguments decisions {R B S}.

Section Rules.
  Context {R B S : Type} (P : policy R B S) (p : program) (limits : bounds).
  Implicit Types (c : registers R B) (v : value R B).

  Definition null : value R B := Ref (certain P Null).
  Definition boolean (b : bool) : value R B := Scalar (constant P (Z.b2z b)).
  Definition on_scalar v c (next : B -> effect R B) := match v with Scalar b => next b | Ref _ => fails Stuck c end.
  Definition on_reference v c (next : R -> effect R B) := match v with Ref r => next r | Scalar _ => fails Stuck c end.

  (** * Variables and objects *)
  Definition ceks_variable x c := match env c x with Some v => Go (yields v c) | None => fails Stuck c end.
  Definition ceks_literal v c := Go (yields v c).
  Definition ceks_assign_eval x e c := Go (evals e (push (AssignTo x) c)).
  Definition ceks_assign x v c := Go (yields v (bind x v c)).
  Definition ceks_let_eval x e0 e1 c := Go (evals e0 (push (BindIn x e1) c)).
  Definition ceks_let x e1 v c := Go (evals e1 (bind x v c)).

  (** Every [Allocated] location has default fields in the initial store; nothing refers to it before this rule. *)
  Definition next_object (cl : class) c : R := certain P (Allocated cl (allocations c)).
  Definition ceks_new (cl : class) c := Go (yields (Ref (next_object cl c)) (allocating c)).

  (** * Fields *)
  Definition dereference r c otherwise :=
    Decide NullCheck (same_reference P r (certain P Null)) (raises NullDereference c) otherwise.

  Definition ceks_read_eval e f c := Go (evals e (push (ReadOf f) c)).
  Definition ceks_write_eval x f e c := Go (evals e (push (WriteOf x f) c)).
  Definition ceks_read_static f c := Go (yields (Ref (certain P Roots)) (push (ReadOf f) c)).
  Definition common_read_null f v c := on_reference v c (fun r => dereference r c (Read r f c)).
  Definition common_write_null (x : option slot) f v c :=
    match (match x with Some x => env c x | None => Some (Ref (certain P Roots)) end) with
    | Some (Ref r) => dereference r c (Write r f v (yields v c))
    | _ => fails Stuck c
    end.

  (** * Arrays, and the errors that have details *)
  Definition compute_with o b0 b1 := operate P (InTheory (numbers p) o) b0 b1.
  Definition literal (n : nat) := constant P (Z.of_nat n).

  (** The object of a run-time error gets its details one by one. *)
  Definition write_details why (operand size : B) (rest : list (field * detail)) c :=
    match rest with
    | [] => leaves (Raised why (Some (allocations c))) (allocating c)
    | (f, d) :: rest => Write (next_object (error_class (errors p) why) c) f (Scalar (if d then operand else size))
                              (yields null (push (DetailsOf why operand size rest) c))
    end.
  Definition raises_with why operand size c :=
    match details (errors p) why with [] => raises why c | all => write_details why operand size all c end.

  Definition ceks_new_array a n c :=
    let r := next_object (array_class a) c in Write r (length_field a) (Scalar n) (yields (Ref r) (allocating c)).
  Definition ceks_new_array_negative n c otherwise :=
    Decide BoundsCheck (compute_with AtMost (literal 0) n) otherwise (raises_with NegativeSize n n c).
  Definition ceks_new_array_cut a n c otherwise :=
    Decide BoundsCheck (compute_with AtMost n (literal (longest a))) otherwise (fails Cut c).

  Definition ceks_element_null a r i stored c := dereference r c (Read r (length_field a) (push (LengthOf a r i stored) c)).
  Definition ceks_element_out_of_bounds i n c otherwise :=
    let is_within := compute_with BitAnd (compute_with AtMost (literal 0) i) (compute_with Below i n) in
    Decide BoundsCheck is_within otherwise (raises_with OutOfBounds i n c).

  (** An access has a case for each element, which holds if the index names that element. Each case is a step of its own. *)
  Definition names i (j : nat) := operate P SameScalar i (literal j).
  Definition begin_cases a r i (stored : option (value R B)) c :=
    match stored with
    | Some v => Go (yields v (push (WriteCases a r i (longest a)) c))
    | None => Go (yields (if element_type a then null else Scalar (literal 0)) (push (ReadCases a r i (longest a)) c))
    end.

  (** Frames do not say that an array is not null, so each case tests that again. *)
  Definition rechecked r c otherwise := Decide Recheck (same_reference P r (certain P Null)) (fails Stuck c) otherwise.

  (** Reading a reference may discover an object. So where the case does not hold, the base is an allocated object, which has none to discover. *)
  Definition read_case a r i n v c :=
    match n with
    | 0 => Go (yields v c)
    | Datatypes.S j =>
        let c := push (BaseOf (element a j)) (push (CaseOf (names i j) v) (push (ReadCases a r i j) c)) in
        if element_type a then Choose (names i j) r (certain P (Allocated 0 0)) c else Go (yields (Ref r) c)
    end.
  Definition join_case b (v0 v1 : value R B) c :=
    match v0, v1 with
    | Ref r0, Ref r1 => Choose b r0 r1 c
    | Scalar b0, Scalar b1 => Go (yields (Scalar (select P b b0 b1)) c)
    | _, _ => fails Stuck c
    end.
  Definition write_case a r i n v c :=
    match n with
    | 0 => Go (yields v c)
    | Datatypes.S j => rechecked r c (WriteIf (names i j) r (element a j) v (yields v (push (WriteCases a r i j) c)))
    end.

  (** * Operators *)
  Definition is_zero b := operate P SameScalar b (constant P 0).
  Definition ceks_arithmetic o b0 b1 c := Go (yields (Scalar (compute_with o b0 b1)) c).

  Definition ceks_operand_eval op e c := Go (evals e (push (OperandOf op) c)).
  Definition ceks_not b c := Go (yields (Scalar (is_zero b)) c).
  Definition ceks_negate b := ceks_arithmetic Minus (constant P 0) b.
  Definition ceks_complement b := ceks_arithmetic BitXor b (constant P (-1)).
  Definition apply_unary (op : unary) b :=
    match op with
    | LogicalNot => ceks_not b
    | Negate => ceks_negate b
    | Complement => ceks_complement b
    | Absolute => ceks_arithmetic Distance b (constant P 0)
    | NewArray a => fun c => ceks_new_array_negative b c (ceks_new_array_cut a b c (ceks_new_array a b c))
    end.

  Definition ceks_left_eval op e0 e1 c := Go (evals e0 (push (LeftOf op e1) c)).
  Definition ceks_right_eval op e1 v c := Go (evals e1 (push (RightOf op v) c)).
  Definition ceks_equal_primitive b0 b1 c := Go (yields (Scalar (operate P SameScalar b0 b1)) c).
  Definition common_equal_true c := Go (yields (boolean true) c).
  Definition common_equal_false c := Go (yields (boolean false) c).
  Definition ceks_compare (o : order) b0 b1 :=
    match o with
    | Less => ceks_arithmetic Below b0 b1
    | LessEqual => ceks_arithmetic AtMost b0 b1
    | Greater => ceks_arithmetic Below b1 b0
    | GreaterEqual => ceks_arithmetic AtMost b1 b0
    end.
  Definition ceks_divide_zero c := raises DivisionByZero c.
  Definition ceks_divide o b0 b1 c := Decide ZeroCheck (is_zero b1) (ceks_divide_zero c) (ceks_arithmetic o b0 b1 c).
  Definition apply_binary (op : binary) (v0 v1 : value R B) c :=
    match op, v0, v1 with
    | Equals, Ref r0, Ref r1 => Decide Equality (same_reference P r0 r1) (common_equal_true c) (common_equal_false c)
    | Equals, Scalar b0, Scalar b1 => ceks_equal_primitive b0 b1 c
    | Arithmetic o, Scalar b0, Scalar b1 => if divides o then ceks_divide o b0 b1 c else ceks_arithmetic o b0 b1 c
    | Compare o, Scalar b0, Scalar b1 => ceks_compare o b0 b1 c
    | ReadElement a, Ref r, Scalar i => ceks_element_null a r i None c
    | WriteElement a x, Scalar i, v => match env c x with Some (Ref r) => ceks_element_null a r i (Some v) c | _ => fails Stuck c end
    | _, _, _ => fails Stuck c
    end.

  (** * Branches, checks and loops *)
  Definition branch v c if_true if_false := on_scalar v c (fun b => Decide Branch b if_true if_false).

  Definition ceks_branch_eval e0 e1 e2 c := Go (evals e0 (push (ConditionOf e1 e2) c)).
  Definition ceks_branch_true e1 c := Go (evals e1 c).
  Definition ceks_branch_false e2 c := Go (evals e2 c).

  Definition ceks_check_eval why e c := Go (evals e (push (CheckOf why) c)).
  Definition ceks_check_holds c := Go (yields (boolean true) c).
  Definition ceks_check_fails (why : failure) c := fails why c.

  Definition ceks_loop_eval e0 e1 c := Go (evals e0 (push (LoopTest e0 e1 0) c)).
  Definition ceks_loop_enter e0 e1 n c := Go (evals e1 (push (LoopBody e0 e1 (1 + n)) c)).
  Definition ceks_loop_cut n c otherwise := if unwind limits <=? n then fails Cut c else otherwise.
  Definition ceks_loop_exit c := Go (yields (boolean false) c).
  Definition ceks_loop_again e0 e1 n c := Go (evals e0 (push (LoopTest e0 e1 n) c)).

  (** * Class tests *)
  Definition ceks_class_test_eval test e c := Go (evals e (push test c)).
  Definition ceks_instance cs c r :=
    Decide ClassCheck (passes P r (ClassTest false cs)) (Go (yields (boolean true) c)) (Go (yields (boolean false) c)).
  Definition ceks_cast_fails c := raises ClassCast c.
  Definition ceks_cast cs c r := Decide ClassCheck (passes P r (ClassTest true cs)) (Go (yields (Ref r) c)) (ceks_cast_fails c).

  (** * Sequences *)
  Definition ceks_begin_empty c := Go (yields null c).
  Definition ceks_begin_eval e rest c := Go (evals e (match rest with [] => c | _ => push (NextIn rest) c end)).
  Definition ceks_begin_next rest c := match rest with [] => ceks_begin_empty c | e :: rest => ceks_begin_eval e rest c end.

  (** * Calls *)
  Definition ceks_receiver_eval e m arguments c := Go (evals e (push (ArgumentOf m [] arguments) c)).
  Definition ceks_argument_eval m done e rest c := Go (evals e (push (ArgumentOf m done rest) c)).
  Definition ceks_invoke m (values : list (value R B)) c :=
    match nth_error (bodies p) m with
    | Some body => Go (Registers (Eval body) (nth_error values) (PopTo (env c) :: kont c) (m :: active c) (allocations c))
    | None => fails Stuck c
    end.
  Definition ceks_invoke_cut m c otherwise :=
    if unwind limits <=? count_occ Nat.eq_dec (active c) m then fails Cut c else otherwise.
  Definition activate m values c := ceks_invoke_cut m c (ceks_invoke m values c).
  Definition ceks_invoke_static m values c := activate m values c.
  (** The card's decision has a side for each method. Here it is a sequence of tests, of which the last holds. *)
  Fixpoint ceks_dispatch (table : list (method * list class)) values c r :=
    match table with
    | (m, cs) :: rest => Decide (Dispatch m) (passes P r (ClassTest false cs)) (activate m values c) (ceks_dispatch rest values c r)
    | [] => fails Stuck c
    end.
  Definition ceks_invoke_null (values : list (value R B)) c otherwise :=
    match values with Ref r :: _ => dereference r c (otherwise r) | _ => fails Stuck c end.
  Definition invoke (target : callee) values c :=
    match target with
    | Static m => ceks_invoke_static m values c
    | Direct m => ceks_invoke_null values c (fun _ => activate m values c)
    | Virtual table => ceks_invoke_null values c (ceks_dispatch table values c)
    end.
  Definition ceks_pop caller v c := Go (Registers (Return v) caller (kont c) (tl (active c)) (allocations c)).

  (** * Jumps and exceptions *)
  Definition ceks_jump_eval j c := leaves (Jumping j) c.
  Definition ceks_jump_on j c := leaves (Jumping j) c.
  Definition ceks_break c := Go (yields (boolean false) c).
  Definition ceks_continue e0 e1 n c := ceks_loop_again e0 e1 n c.

  Definition ceks_throw_eval e c := Go (evals e (push ThrowOf c)).
  Definition ceks_throw r c := leaves (Thrown r) c.
  Definition ceks_throw_null r c := dereference r c (ceks_throw r c).
  Definition ceks_throw_on x c := leaves x c.
  Definition ceks_throw_pop caller x c := Go (Registers (Leave x) caller (kont c) (tl (active c)) (allocations c)).

  Definition ceks_try_eval e handlers (finally : option expr) c :=
    Go (evals e (push (TryOf handlers) (match finally with Some e1 => push (FinallyOf e1) c | None => c end))).
  Definition ceks_try_end v c := Go (yields v c).
  Definition ceks_catch y e r c := Go (evals e (bind y (Ref r) c)).
  Definition ceks_catch_not rest x c := leaves x (push (TryOf rest) c).
  Definition ceks_finally_eval e pending c := Go (evals e (push pending c)).
  Definition ceks_finally_end (pending : command R B) c := Go (set_control pending c).

  (** The class of a run-time error is known, so that needs no decision. *)
  Definition try_handler (cs : list class) y e rest (x : abrupt R) c :=
    match x with
    | Jumping j => ceks_jump_on j c
    | Thrown r => Decide Handler (passes P r (ClassTest false cs)) (ceks_catch y e r c) (ceks_catch_not rest x c)
    | Raised why object =>
        let cl := error_class (errors p) why in
        if existsb (Nat.eqb cl) cs
        then match object with
             | Some n => ceks_catch y e (certain P (Allocated cl n)) c
             | None => ceks_catch y e (next_object cl c) (allocating c)
             end
        else ceks_catch_not rest x c
    end.

  (** As in a dispatch, the card's decision is a sequence of tests here. *)
  Fixpoint decide_class (cs : list class) r c :=
    match cs with
    | cl :: rest => Decide (UncaughtAs cl) (passes P r (ClassTest false [cl])) (fails (Uncaught cl) c) (decide_class rest r c)
    | [] => fails Stuck c
    end.
  Definition ceks_uncaught (x : abrupt R) c :=
    match x with Thrown r => decide_class (throwables (errors p)) r c | Raised why _ => fails why c | Jumping _ => fails Stuck c end.

  (** * The rule for each expression and each frame *)
  Definition evaluate (e : expr) c : effect R B :=
    match e with
    | Var x => ceks_variable x c
    | NullLiteral => ceks_literal null c
    | ScalarLiteral a => ceks_literal (Scalar (constant P a)) c
    | New cl => ceks_new cl c
    | ReadField e f => ceks_read_eval e f c
    | ReadStatic f => ceks_read_static f c
    | WriteField x f e => ceks_write_eval x f e c
    | Assign x e => ceks_assign_eval x e c
    | Unary op e => ceks_operand_eval op e c
    | Binary op e0 e1 => ceks_left_eval op e0 e1 c
    | If e0 e1 e2 => ceks_branch_eval e0 e1 e2 c
    | AndAlso e0 e1 => ceks_branch_eval e0 e1 (BoolLiteral false) c
    | OrElse e0 e1 => ceks_branch_eval e0 (BoolLiteral true) e1 c
    | While e0 e1 => ceks_loop_eval e0 e1 c
    | Assert e => ceks_check_eval AssertionFailure e c
    | Assume e => ceks_check_eval Excluded e c
    | InstanceOf e cs => ceks_class_test_eval (InstanceTestOf cs) e c
    | Cast e cs => ceks_class_test_eval (CastOf cs) e c
    | LetIn x e0 e1 => ceks_let_eval x e0 e1 c
    | Invoke e m arguments => ceks_receiver_eval e m arguments c
    | Begin [] => ceks_begin_empty c
    | Begin (e :: rest) => ceks_begin_eval e rest c
    | Argument f => Read (certain P Roots) f c
    | Jump j => ceks_jump_eval j c
    | Throw e => ceks_throw_eval e c
    | Try e handlers finally => ceks_try_eval e handlers finally c
    end.

  Definition resume (k : frame R B) v c : effect R B :=
    match k with
    | ReadOf f => common_read_null f v c
    | WriteOf x f => common_write_null x f v c
    | AssignTo x => ceks_assign x v c
    | LeftOf op e1 => ceks_right_eval op e1 v c
    | RightOf op v0 => apply_binary op v0 v c
    | ConditionOf e1 e2 => branch v c (ceks_branch_true e1 c) (ceks_branch_false e2 c)
    | BindIn x e1 => ceks_let x e1 v c
    | ArgumentOf m done (e :: rest) => ceks_argument_eval m (done ++ [v]) e rest c
    | ArgumentOf m done [] => invoke m (done ++ [v]) c
    | NextIn rest => ceks_begin_next rest c
    | PopTo caller => ceks_pop caller v c
    | OperandOf op => on_scalar v c (fun b => apply_unary op b c)
    | CheckOf why => branch v c (ceks_check_holds c) (ceks_check_fails why c)
    | LoopTest e0 e1 n => branch v c (ceks_loop_cut n c (ceks_loop_enter e0 e1 n c)) (ceks_loop_exit c)
    | LoopBody e0 e1 n => ceks_loop_again e0 e1 n c
    | InstanceTestOf cs => on_reference v c (ceks_instance cs c)
    | CastOf cs => on_reference v c (ceks_cast cs c)
    | LengthOf a r i stored => on_scalar v c (fun n => ceks_element_out_of_bounds i n c (begin_cases a r i stored c))
    | ReadCases a r i n => read_case a r i n v c
    | BaseOf f => on_reference v c (fun r => rechecked r c (Read r f c))
    | CaseOf b otherwise => join_case b v otherwise c
    | WriteCases a r i n => write_case a r i n v c
    | DetailsOf why operand size rest => write_details why operand size rest c
    | ThrowOf => on_reference v c (fun r => ceks_throw_null r c)
    | TryOf _ => ceks_try_end v c
    | FinallyOf e => ceks_finally_eval e (PendingValue v) c
    | PendingValue v0 => ceks_finally_end (Return v0) c
    | PendingLeave x => ceks_finally_end (Leave x) c
    end.

  Definition leave (k : frame R B) (x : abrupt R) c : effect R B :=
    match k, x with
    | LoopBody _ _ _, Jumping Break => ceks_break c
    | LoopBody e0 e1 n, Jumping Continue => ceks_continue e0 e1 n c
    | TryOf ((cs, y, e) :: rest), _ => try_handler cs y e rest x c
    | FinallyOf e, _ => ceks_finally_eval e (PendingLeave x) c
    | PopTo caller, _ => ceks_throw_pop caller x c
    | _, Jumping j => ceks_jump_on j c
    | _, _ => ceks_throw_on x c
    end.

  Definition rule c : option (effect R B) :=
    match control c, kont c with
    | Eval e, _ => Some (evaluate e c)
    | Return v, k :: rest => Some (resume k v (set_kont rest c))
    | Return v, [] => Some (Go (set_control (Returned v) c))
    | Leave x, k :: rest => Some (leave k x (set_kont rest c))
    | Leave x, [] => Some (ceks_uncaught x c)
    | Returned _, _ | Failed _, _ => None
    end.

  Fixpoint perform (e : effect R B) (s : S) (d : flow) : list (state R B S) :=
    match e with
    | Go c => [State c s d]
    | Decide kind b if_true if_false =>
        flat_map (fun side : S * bool => perform (if snd side then if_true else if_false) (fst side) ((kind, snd side) :: d))
                 (decide P s b)
    | Read r f c => map (fun result => State (yields (snd result) c) (fst result) d) (read P s r f)
    | Write r f v c => [State c (write P s r f v) d]
    | Choose b r0 r1 c => map (fun result => State (yields (Ref (snd result)) c) (fst result) d) (select_reference P s b r0 r1)
    | WriteIf b r f v c => map (fun t => State c t d) (write_if P s b r f v)
    end.

  (** All successors of a state. *)
  Definition step (s : state R B S) : list (state R B S) :=
    match rule (regs s) with Some e => perform e (store s) (decisions s) | None => [] end.

  (** The initial state binds the arguments in order, and then runs the entry method. *)
  Fixpoint with_arguments (x : slot) (fs : list field) (body : expr) : expr :=
    match fs with [] => body | f :: rest => LetIn x (Argument f) (with_arguments (1 + x) rest body) end.

  Definition start : state R B S :=
    let e := match nth_error (bodies p) (entry p) with
             | Some body => Eval (with_arguments 1 (parameters p) body)
             | None => Failed Stuck
             end in
    State (Registers e (nth_error [Ref (certain P (this_of p))]) [] [entry p] 0) (initial P) [].

  (** * Runs *)
  Definition ended (s : state R B S) : bool :=
    match control (regs s) with Returned _ | Failed _ => true | _ => false end.
  Definition returns (s : state R B S) : bool := match control (regs s) with Returned _ => true | _ => false end.
  Definition is_excluded (s : state R B S) : bool := match control (regs s) with Failed Excluded => true | _ => false end.

  Inductive leads (s : state R B S) : state R B S -> Prop :=
  | leads_here : leads s s
  | leads_step t u : leads s t -> In u (step t) -> leads s u.

  Definition reachable := leads start.
  Definition final s := reachable s /\ ended s = true.
  Definition has_flow (d : flow) := exists s, final s /\ decisions s = d.

  (** The final states below [pending], or [None] if that takes more steps than [fuel]. *)
  Fixpoint explore (fuel : nat) (pending found : list (state R B S)) : option (list (state R B S)) :=
    match pending, fuel with
    | [], _ => Some found
    | _, 0 => None
    | s :: rest, Datatypes.S fuel =>
        if ended s then explore fuel rest (s :: found) else explore fuel (step s ++ rest) found
    end.
  Definition flows fuel : option (list flow) := option_map (map decisions) (explore fuel [start] []).
End Rules.
