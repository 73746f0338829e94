package main

// isConditional tells the steps of locks and counters from plain operations.
func isConditional(op operation) bool {
	return op.Kind == "count" || op.Kind == "lock" || op.Kind == "unlock"
}

// stepConditional is the model of a counter, and of a lock whose value is its holder's number
// plus one. Version is what a count has answered, or 1 if the lock was taken or given back.
func stepConditional(value int64, op operation) (bool, int64) {
	holder := int64(op.Caller) + 1
	var answer int64
	switch {
	case op.Kind == "count":
		value++
		answer = value
	case op.Kind == "lock" && value == 0:
		value, answer = holder, 1
	case op.Kind == "unlock" && value == holder:
		value, answer = 0, 1
	}
	return op.Failed || op.Version == answer, value
}
