(push)
; The list has two nodes before the call. Can its first node be its own successor afterwards?
(assert Node.insert/within-bounds)
(assert (distinct (Node$next Node.insert$this) null))
(assert (= (Node$next (Node$next Node.insert$this)) null))
(assert (= (Node.insert/Node$next Node.insert$this) Node.insert$this))
(check-sat)
(get-value ((= Node.insert$n Node.insert$this)))
(pop)
; Does the method return for a null argument?
(assert (= Node.insert$n null))
(assert (= Node.insert/outcome returned))
(check-sat)
