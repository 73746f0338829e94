package main

import (
	"cmp"
	"slices"
)

// isConditional tells the steps of locks and counters from plain operations.
func isConditional(op operation) bool {
	return op.Kind == "count" || op.Kind == "lock" || op.Kind == "unlock"
}

// stepConditional is the model of a counter, and of a lock whose value is its holder's number
// plus one. Version is what a count has answered, or 1 if the lock was taken or given back.
func stepConditional(state register, op operation) (bool, register) {
	holder := int64(op.Caller) + 1
	var answer int64
	switch {
	case op.Kind == "count" && op.Failed:
		return op.turn == state.failedCounts, register{value: state.value + 1, failedCounts: op.turn + 1}
	case op.Kind == "count":
		state.value++
		answer = state.value
	case op.Kind == "lock" && state.value == 0:
		state.value, answer = holder, 1
	case op.Kind == "unlock" && state.value == holder:
		state.value, answer = 0, 1
	}
	return op.Failed || op.Version == answer, state
}

// giveTurns makes the failed counts of each key take effect in the order of their starts. They are
// alike and never end, so no other order explains more, and the search need not try every subset.
func giveTurns(operations []operation) {
	slices.SortFunc(operations, func(a, b operation) int { return cmp.Compare(a.Start, b.Start) })
	turns := map[string]int{}
	for i, op := range operations {
		if op.Kind == "count" && op.Failed {
			operations[i].turn = turns[op.Key]
			turns[op.Key]++
		}
	}
}

// stepBump is the model of an increment of a register that also gets plain writes. Version is its
// result. It keeps the register's version, so a plain write that it has not seen must still win.
func stepBump(state register, op operation) (bool, register) {
	if op.Version != state.value+1 {
		return op.Failed, state
	}
	state.value++
	return true, state
}
