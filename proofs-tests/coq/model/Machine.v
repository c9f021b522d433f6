(* SPDX-License-Identifier: Apache-2.0 *)
(** The CEKS machine, for any policy: semantics/ceks/, semantics/common/ and semantics/machine.cpp.

    A rule is named after its card. It maps the registers (η, e, k) to an effect, which says what the policy has to
    decide, read or write. The policy owns the store (L, R, φ) and the representation of references and booleans. *)
From Heapsum Require Export Syntax.

Inductive value (R B : Type) := Ref (r : R) | Boolean (b : B).
Arguments Ref {R B}. Arguments Boolean {R B}.

Record policy (R B S : Type) := Policy {
  certain : location -> R;
  constant : bool -> B;
  same_reference : R -> R -> B;
  same_boolean : B -> B -> B;
  initial : S;
  decide : S -> B -> list (S * bool);
  read : S -> R -> field -> list (S * value R B);
  write : S -> R -> field -> value R B -> S
}.
Arguments certain {R B S}. Arguments constant {R B S}. Arguments same_reference {R B S}.
Arguments same_boolean {R B S}. Arguments initial {R B S}. Arguments decide {R B S}.
Arguments read {R B S}. Arguments write {R B S}.

Inductive decision_kind := Equality | Branch | NullCheck.
(** A control flow is a list of decisions, newest first. *)
Definition flow := list (decision_kind * bool).

(** [Cut] is the bound --unwind. [Stuck] is a type error or an unbound name. *)
Inductive failure := NullDereference | Cut | Stuck.

Section Registers.
  Context {R B : Type}.
  Notation value := (value R B).

  Definition environment := slot -> option value.

  Inductive frame :=
  | ReadOf (f : field)
  | WriteOf (x : slot) (f : field)
  | AssignTo (x : slot)
  | LeftOf (e1 : expr)
  | RightOf (v0 : value)
  | ConditionOf (e1 e2 : expr)
  | BindIn (x : slot) (e1 : expr)
  | ArgumentOf (m : method) (done : list value) (rest : list expr) (* the receiver is the first value *)
  | NextIn (rest : list expr)
  | PopTo (caller : environment).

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

  (** * Variables and objects *)
  Definition ceks_variable x c := match env c x with Some v => Go (yields v c) | None => fails Stuck c end.
  Definition ceks_literal v c := Go (yields v c).
  Definition ceks_assign_eval x e c := Go (evals e (push (AssignTo x) c)).
  Definition ceks_assign x v c := Go (yields v (bind x v c)).
  Definition ceks_let_eval x e0 e1 c := Go (evals e0 (push (BindIn x e1) c)).
  Definition ceks_let x e1 v c := Go (evals e1 (bind x v c)).

  (** Every [Allocated n] has default fields in the initial store; nothing refers to it before this rule. *)
  Definition ceks_new c :=
    Go (Registers (Return (Ref (certain P (Allocated (allocations c))))) (env c) (kont c) (active c) (1 + allocations c)).

  (** * Fields *)
  Definition dereference r c otherwise :=
    Decide NullCheck (same_reference P r (certain P Null)) (fails NullDereference c) otherwise.

  Definition ceks_read_eval e f c := Go (evals e (push (ReadOf f) c)).
  Definition ceks_write_eval x f e c := Go (evals e (push (WriteOf x f) c)).
  Definition common_read_null f v c :=
    match v with Ref r => dereference r c (Read r f c) | Boolean _ => fails Stuck c end.
  Definition common_write_null x f v c :=
    match env c x with Some (Ref r) => dereference r c (Write r f v (yields v c)) | _ => fails Stuck c end.

  (** * Equality and branches *)
  Definition ceks_left_eval e0 e1 c := Go (evals e0 (push (LeftOf e1) c)).
  Definition ceks_right_eval e1 v c := Go (evals e1 (push (RightOf v) c)).
  Definition ceks_equal_primitive b0 b1 c := Go (yields (Boolean (same_boolean P b0 b1)) c).
  Definition common_equal_true c := Go (yields (Boolean (constant P true)) c).
  Definition common_equal_false c := Go (yields (Boolean (constant P false)) c).
  Definition equal (v0 v1 : value R B) c :=
    match v0, v1 with
    | Ref r0, Ref r1 => Decide Equality (same_reference P r0 r1) (common_equal_true c) (common_equal_false c)
    | Boolean b0, Boolean b1 => ceks_equal_primitive b0 b1 c
    | _, _ => fails Stuck c
    end.

  Definition ceks_branch_eval e0 e1 e2 c := Go (evals e0 (push (ConditionOf e1 e2) c)).
  Definition ceks_branch_true e1 c := Go (evals e1 c).
  Definition ceks_branch_false e2 c := Go (evals e2 c).
  Definition branch e1 e2 v c :=
    match v with
    | Boolean b => Decide Branch b (ceks_branch_true e1 c) (ceks_branch_false e2 c)
    | Ref _ => fails Stuck c
    end.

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
  Definition ceks_invoke_null m values c :=
    match values with
    | Ref r :: _ => dereference r c (ceks_invoke_cut m c (ceks_invoke m values c))
    | _ => fails Stuck c
    end.
  Definition ceks_pop caller v c := Go (Registers (Return v) caller (kont c) (tl (active c)) (allocations c)).

  (** * The rule for each expression and each frame *)
  Definition evaluate (e : expr) c : effect R B :=
    match e with
    | Var x => ceks_variable x c
    | NullLiteral => ceks_literal null c
    | BoolLiteral b => ceks_literal (Boolean (constant P b)) c
    | New _ => ceks_new c
    | ReadField e f => ceks_read_eval e f c
    | WriteField x f e => ceks_write_eval x f e c
    | Assign x e => ceks_assign_eval x e c
    | Equal e0 e1 => ceks_left_eval e0 e1 c
    | If e0 e1 e2 => ceks_branch_eval e0 e1 e2 c
    | LetIn x e0 e1 => ceks_let_eval x e0 e1 c
    | Invoke e m arguments => ceks_receiver_eval e m arguments c
    | Begin [] => ceks_begin_empty c
    | Begin (e :: rest) => ceks_begin_eval e rest c
    | Argument f => Read (certain P Arguments) f c
    end.

  Definition resume (k : frame R B) v c : effect R B :=
    match k with
    | ReadOf f => common_read_null f v c
    | WriteOf x f => common_write_null x f v c
    | AssignTo x => ceks_assign x v c
    | LeftOf e1 => ceks_right_eval e1 v c
    | RightOf v0 => equal v0 v c
    | ConditionOf e1 e2 => branch e1 e2 v c
    | BindIn x e1 => ceks_let x e1 v c
    | ArgumentOf m done (e :: rest) => ceks_argument_eval m (done ++ [v]) e rest c
    | ArgumentOf m done [] => ceks_invoke_null m (done ++ [v]) c
    | NextIn rest => ceks_begin_next rest c
    | PopTo caller => ceks_pop caller v c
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
