(* SPDX-License-Identifier: Apache-2.0 *)
(** The relations that the theorems speak of. *)
From Heapsum Require Export Inputs.

(** * Registers that are equal but for their values, which are related *)
Section Correspondence.
  Context {R1 B1 R2 B2 : Type} (refs : R1 -> R2 -> Prop) (nums : B1 -> B2 -> Prop).

  Inductive values_match : value R1 B1 -> value R2 B2 -> Prop :=
  | match_ref a b : refs a b -> values_match (Ref a) (Ref b)
  | match_scalar a b : nums a b -> values_match (Scalar a) (Scalar b).

  Inductive slots_match : option (value R1 B1) -> option (value R2 B2) -> Prop :=
  | match_unbound : slots_match None None
  | match_bound a b : values_match a b -> slots_match (Some a) (Some b).
  Definition envs_match (a : environment R1 B1) (b : environment R2 B2) := forall x, slots_match (a x) (b x).

  Inductive abrupts_match : abrupt R1 -> abrupt R2 -> Prop :=
  | match_jumping j : abrupts_match (Jumping j) (Jumping j)
  | match_thrown a b : refs a b -> abrupts_match (Thrown a) (Thrown b)
  | match_raised why object : abrupts_match (Raised why object) (Raised why object).

  Inductive frames_match : frame R1 B1 -> frame R2 B2 -> Prop :=
  | match_read f : frames_match (ReadOf f) (ReadOf f)
  | match_write x f : frames_match (WriteOf x f) (WriteOf x f)
  | match_assign x : frames_match (AssignTo x) (AssignTo x)
  | match_left op e : frames_match (LeftOf op e) (LeftOf op e)
  | match_right op a b : values_match a b -> frames_match (RightOf op a) (RightOf op b)
  | match_condition e1 e2 : frames_match (ConditionOf e1 e2) (ConditionOf e1 e2)
  | match_bind x e : frames_match (BindIn x e) (BindIn x e)
  | match_argument m a b rest : Forall2 values_match a b -> frames_match (ArgumentOf m a rest) (ArgumentOf m b rest)
  | match_next rest : frames_match (NextIn rest) (NextIn rest)
  | match_pop a b : envs_match a b -> frames_match (PopTo a) (PopTo b)
  | match_operand op : frames_match (OperandOf op) (OperandOf op)
  | match_check why : frames_match (CheckOf why) (CheckOf why)
  | match_loop_test e0 e1 n : frames_match (LoopTest e0 e1 n) (LoopTest e0 e1 n)
  | match_loop_body e0 e1 n : frames_match (LoopBody e0 e1 n) (LoopBody e0 e1 n)
  | match_instance cs : frames_match (InstanceTestOf cs) (InstanceTestOf cs)
  | match_cast cs : frames_match (CastOf cs) (CastOf cs)
  | match_length a r q i j x y : refs r q -> nums i j -> slots_match x y -> frames_match (LengthOf a r i x) (LengthOf a q j y)
  | match_read_cases a r q i j n : refs r q -> nums i j -> frames_match (ReadCases a r i n) (ReadCases a q j n)
  | match_base f : frames_match (BaseOf f) (BaseOf f)
  | match_case b c x y : nums b c -> values_match x y -> frames_match (CaseOf b x) (CaseOf c y)
  | match_write_cases a r q i j n : refs r q -> nums i j -> frames_match (WriteCases a r i n) (WriteCases a q j n)
  | match_details why i j m n rest : nums i j -> nums m n -> frames_match (DetailsOf why i m rest) (DetailsOf why j n rest)
  | match_throw : frames_match ThrowOf ThrowOf
  | match_try handlers : frames_match (TryOf handlers) (TryOf handlers)
  | match_finally e : frames_match (FinallyOf e) (FinallyOf e)
  | match_pending_value a b : values_match a b -> frames_match (PendingValue a) (PendingValue b)
  | match_pending_leave x y : abrupts_match x y -> frames_match (PendingLeave x) (PendingLeave y).

  Inductive controls_match : command R1 B1 -> command R2 B2 -> Prop :=
  | match_eval e : controls_match (Eval e) (Eval e)
  | match_return a b : values_match a b -> controls_match (Return a) (Return b)
  | match_returned a b : values_match a b -> controls_match (Returned a) (Returned b)
  | match_failed why : controls_match (Failed why) (Failed why)
  | match_leave x y : abrupts_match x y -> controls_match (Leave x) (Leave y).

  Inductive registers_match : registers R1 B1 -> registers R2 B2 -> Prop :=
  | match_registers c1 c2 e1 e2 k1 k2 calls n :
      controls_match c1 c2 -> envs_match e1 e2 -> Forall2 frames_match k1 k2 ->
      registers_match (Registers c1 e1 k1 calls n) (Registers c2 e2 k2 calls n).
End Correspondence.

(** * Mutual exclusion and coverage *)

(** Some cell (g, l) of r has a guard that holds. *)
Definition may_point (v : valuation) (r : reference) (l : location) := exists g, In (g, l) r /\ holds v g = true.
(** This is so for l and for no other location. *)
Definition points (v : valuation) (r : reference) (l : location) := forall t, may_point v r t <-> t = l.

Definition in_frame (r : reference) (k : frame reference guard) : Prop :=
  match k with
  | RightOf _ v | CaseOf _ v | PendingValue v => v = Ref r
  | LengthOf _ q _ stored => q = r \/ stored = Some (Ref r)
  | ReadCases _ q _ _ | WriteCases _ q _ _ => q = r
  | PendingLeave x => x = Thrown r
  | ArgumentOf _ done _ => In (Ref r) done
  | PopTo caller => exists x, caller x = Some (Ref r)
  | _ => False
  end.

(** r is in the control, the environment, the continuation, or a field of an object that exists under v. *)
Definition has_reference (v : valuation) (s : summary_state) (r : reference) : Prop :=
  control (regs s) = Return (Ref r) \/ control (regs s) = Returned (Ref r) \/ control (regs s) = Leave (Thrown r) \/
  (exists x, env (regs s) x = Some (Ref r)) \/
  (exists k, In k (kont (regs s)) /\ in_frame r k) \/
  (exists l f, holds v (exists_under (store s) l) = true /\ cells (store s) (l, f) = r).

(** * Representation (D13). Both policies name a location by its access path, so the homomorphism is the identity. *)
Definition there (s : lazy_store) (l : location) : Prop := is_fixed l = true \/ In l (discovered s).
Definition content (o : option location) : location := match o with Some l => l | None => Uninitialised end.

(** The lazy store has no dangling location, and only the objects that it has are initialised. *)
Record closed (s : lazy_store) : Prop := {
  closed_targets : forall u l, fields s u = Some l -> there s l;
  closed_holders : forall l f, fields s (l, f) <> None -> there s l;
  closed_origins : forall l f c, In (Input l f c) (discovered s) -> fields s (l, f) <> None;
  closed_proper : ~ In Uninitialised (discovered s)
}.

(** Under v, the summary store is the lazy store. *)
Record stores_match (v : valuation) (a : lazy_store) (b : summary_store) : Prop := {
  lazy_closed : closed a;
  lazy_path : lazy_holds v a;
  summary_path : holds v (path b) = true;
  same_objects : forall l, holds v (exists_under b l) = true <-> there a l;
  all_listed : incl (discovered a) (inputs b);
  same_fields : forall l f, there a l -> points v (cells b (l, f)) (content (fields a (l, f)));
  same_contents : forall u, compute (symbol v) (terms a u) = value_under v (contents b u);
  all_initialised : incl (map fst (choices a)) (initialised b)
}.

Definition states_match (v : valuation) (a : lazy_state) (b : summary_state) : Prop :=
  stores_match v (store a) (store b) /\ decisions a = decisions b /\
  registers_match (fun l r => there (store a) l /\ points v r l) (fun x y => compute (symbol v) x = value_under v y) (regs a) (regs b).

(** a ⊏ b: the lazy path has a model, and each of its models makes the summary state that lazy state. *)
Definition represented (a : lazy_state) (b : summary_state) : Prop :=
  (exists v, lazy_holds v (store a)) /\ forall v, lazy_holds v (store a) -> states_match v a b.

(** * A lazy store on a concrete input *)
Section Fitting.
  Context (input : heap).
  Notation at_ := (object_at input).
  Notation h0 := (initial (concrete input)).

  (** The input satisfies the lazy path, and the locations of the store are its objects. *)
  Definition fits (s : lazy_store) :=
    eval (scalar_at input) (condition s) = true /\ (forall l f t, In ((l, f), t) (choices s) -> at_ t = target_at input l f) /\
    embeds input (there s).

  (** On the input, the lazy store is the heap h. *)
  Record heaps_match (s : lazy_store) (h : heap) : Prop := {
    h_closed : closed s;
    h_fits : fits s;
    h_routes : forall l, there s l -> l <> Null -> NoDup (Null :: map at_ (route l)) /\ forall x, In x (route l) -> there s x;
    h_fields : forall l f, there s l -> references h (at_ l, f) = match fields s (l, f) with Some t => at_ t | None => target_at input l f end;
    h_terms : forall l f, there s l -> compute (scalar_at input) (terms s (l, f)) = scalars h (at_ l, f);
    h_absent : forall l f, ~ there s l -> terms s (l, f) = Atom (l, f);
    h_rest : forall o f, (forall l, there s l -> at_ l <> o) -> references h (o, f) = references h0 (o, f) /\ scalars h (o, f) = scalars h0 (o, f)
  }.
End Fitting.
Arguments h_closed {input}. Arguments h_fits {input}. Arguments h_routes {input}. Arguments h_fields {input}.
Arguments h_terms {input}. Arguments h_absent {input}. Arguments h_rest {input}.

(** * Exactness: under v, the summary state is the concrete state *)
Section Exactness.
  Context (input : heap) (v : valuation).
  Definition stands_for (r : reference) (o : location) := exists l, points v r l /\ object_at input l = o.

  Record same_result (b : summary_state) (c : state location Z heap) : Prop := {
    same_decisions : decisions b = decisions c;
    same_outcome : controls_match stands_for (fun g x => value_under v g = x) (control (regs b)) (control (regs c));
    (* A field of an object that exists has the concrete content. If it is uninitialised, that is the input's. *)
    same_heap : forall l f, holds v (exists_under (store b) l) = true ->
      value_under v (contents (store b) (l, f)) = scalars (store c) (object_at input l, f) /\
      exists t, points v (cells (store b) (l, f)) t /\
        references (store c) (object_at input l, f) = if location_eq t Uninitialised then target_at input l f else object_at input t;
    (* All other objects are unchanged. *)
    same_rest : forall o f, (forall l, holds v (exists_under (store b) l) = true -> object_at input l <> o) ->
      references (store c) (o, f) = references input (o, f) /\ scalars (store c) (o, f) = in_range f (scalars input (o, f))
  }.
End Exactness.
