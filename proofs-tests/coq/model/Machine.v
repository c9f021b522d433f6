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
  write : S -> R -> field -> value R B -> S
}.
Arguments certain {R B S}. Arguments constant {R B S}. Arguments same_reference {R B S}.
Arguments operate {R B S}. Arguments passes {R B S}. Arguments initial {R B S}. Arguments decide {R B S}.
Arguments read {R B S}. Arguments write {R B S}.

Inductive decision_kind := Equality | Branch | NullCheck | ZeroCheck | ClassCheck | Dispatch (m : method).
(** A control flow is a list of decisions, newest first. *)
Definition flow := list (decision_kind * bool).

(** [Cut] is the bound --unwind. [Excluded] is a false assumption. [Stuck] is a type error or an unbound name. *)
Inductive failure := NullDereference | AssertionFailure | DivisionByZero | ClassCast | Excluded | Cut | Stuck.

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
  | CastOf (cs : list class).

  Inductive command := Eval (e : expr) | Return (v : value) | Returned (v : value) | Failed (why : failure).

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
  | Write (r : R) (f : field) (v : value) (c : registers).

  Definition set_control e c := Registers e (env c) (kont c) (active c) (allocations c).
  Definition set_kont k c := Registers (control c) (env c) k (active c) (allocations c).
  Definition bind x v c :=
    Registers (control c) (fun y => if y =? x then Some v else env c y) (kont c) (active c) (allocations c).
  Definition evals e c := set_control (Eval e) c.
  Definition yields v c := set_control (Return v) c.
  Definition fails why c := Go (set_control (Failed why) c).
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
  Definition ceks_new (cl : class) c :=
    Go (Registers (Return (Ref (certain P (Allocated cl (allocations c))))) (env c) (kont c) (active c) (1 + allocations c)).

  (** * Fields *)
  Definition dereference r c otherwise :=
    Decide NullCheck (same_reference P r (certain P Null)) (fails NullDereference c) otherwise.

  Definition ceks_read_eval e f c := Go (evals e (push (ReadOf f) c)).
  Definition ceks_write_eval x f e c := Go (evals e (push (WriteOf x f) c)).
  Definition ceks_read_static f c := Go (yields (Ref (certain P Roots)) (push (ReadOf f) c)).
  Definition common_read_null f v c := on_reference v c (fun r => dereference r c (Read r f c)).
  Definition common_write_null (x : option slot) f v c :=
    match (match x with Some x => env c x | None => Some (Ref (certain P Roots)) end) with
    | Some (Ref r) => dereference r c (Write r f v (yields v c))
    | _ => fails Stuck c
    end.

  (** * Operators *)
  Definition is_zero b := operate P SameScalar b (constant P 0).
  Definition ceks_arithmetic o b0 b1 c := Go (yields (Scalar (operate P (InTheory (numbers p) o) b0 b1)) c).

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
  Definition ceks_divide_zero c := fails DivisionByZero c.
  Definition ceks_divide o b0 b1 c := Decide ZeroCheck (is_zero b1) (ceks_divide_zero c) (ceks_arithmetic o b0 b1 c).
  Definition apply_binary (op : binary) (v0 v1 : value R B) c :=
    match v0, v1, op with
    | Ref r0, Ref r1, Equals => Decide Equality (same_reference P r0 r1) (common_equal_true c) (common_equal_false c)
    | Scalar b0, Scalar b1, Equals => ceks_equal_primitive b0 b1 c
    | Scalar b0, Scalar b1, Arithmetic o => if divides o then ceks_divide o b0 b1 c else ceks_arithmetic o b0 b1 c
    | Scalar b0, Scalar b1, Compare o => ceks_compare o b0 b1 c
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
  Definition ceks_cast_fails c := fails ClassCast c.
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
    end.

  Definition rule c : option (effect R B) :=
    match control c, kont c with
    | Eval e, _ => Some (evaluate e c)
    | Return v, k :: rest => Some (resume k v (set_kont rest c))
    | Return v, [] => Some (Go (set_control (Returned v) c))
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
