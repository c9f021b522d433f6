; Is there an input on which insert-checked returns, and insert does something else?
(declare-const r Ref)
(assert (= Node.insert$this Node.insert-checked$this))
(assert (= Node.insert$n Node.insert-checked$n))
(assert (= Node.insert-checked/outcome returned))
(assert (not (and (= Node.insert/outcome returned)
                  (= Node.insert/result Node.insert-checked/result)
                  (= (Node.insert/Node$next r) (Node.insert-checked/Node$next r)))))
(check-sat)
