// Checker tells whether a recorded history is one that registers, locks and counters can have.
//
// Usage: checker HISTORY PAGE. HISTORY has one operation in JSON on each line. The exit status
// is 0 if Porcupine finds an order that explains all answers, 1 if there is none, and 2 if that
// cannot be decided. With status 1, PAGE is an HTML page that shows where the search ended.
package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"os"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
)

const searchTimeout = 5 * time.Minute

// An operation is a set, del, expire or get, or conditional. Every plain write has its own version, and a set stores that
// version as its value.
type operation struct {
	Caller  int
	Key     string
	Kind    string
	Version int64 // Of a get: the value that it found, or 0.
	Start   int64
	End     int64
	Failed  bool
	turn    int // Of a failed count: see giveTurns.
}

// A register is the model of a record: the write with the greatest version so far.
type register struct {
	version      int64
	value        int64
	failedCounts int // How many have taken effect.
}

func step(state, input, _ any) (bool, any) {
	current, op := state.(register), input.(operation)
	switch {
	case isConditional(op):
		return stepConditional(current, op)
	case op.Kind == "bump":
		return stepBump(current, op)
	case op.Kind == "expire":
		return true, current
	case op.Kind == "get":
		return op.Version == current.value, current
	case op.Version < current.version:
		return true, current
	case op.Kind == "set":
		return true, register{version: op.Version, value: op.Version}
	default:
		return true, register{version: op.Version}
	}
}

func byKey(history []porcupine.Operation) [][]porcupine.Operation {
	parts := map[string][]porcupine.Operation{}
	for _, each := range history {
		key := each.Input.(operation).Key
		parts[key] = append(parts[key], each)
	}
	return slices.Collect(maps.Values(parts))
}

func describe(input, _ any) string {
	op := input.(operation)
	return fmt.Sprintf("%s %s %d", op.Kind, op.Key, op.Version)
}

// toHistory lets a failed write take effect at any later time, or never. It leaves out what
// constrains nothing: failed reads, and failed sets whose value nobody has read.
func toHistory(operations []operation) []porcupine.Operation {
	wasRead := map[int64]bool{}
	for _, op := range operations {
		wasRead[op.Version] = wasRead[op.Version] || op.Kind == "get"
		if op.Kind == "bump" {
			wasRead[op.Version-1] = true
		}
	}
	var history []porcupine.Operation
	for _, op := range operations {
		if op.Failed {
			if op.Kind == "get" || op.Kind == "expire" || op.Kind == "set" && !wasRead[op.Version] {
				continue
			}
			op.End = math.MaxInt64
		}
		history = append(history, porcupine.Operation{ClientId: op.Caller, Input: op, Call: op.Start, Return: op.End})
	}
	return history
}

func read(path string) ([]operation, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	var operations []operation
	for decoder := json.NewDecoder(file); decoder.More(); {
		var op operation
		if err := decoder.Decode(&op); err != nil {
			return nil, err
		}
		operations = append(operations, op)
	}
	return operations, nil
}

func exitUndecided(reason any) {
	fmt.Fprintln(os.Stderr, reason)
	os.Exit(2)
}

func main() {
	if len(os.Args) != 3 {
		exitUndecided("usage: checker HISTORY PAGE")
	}
	operations, err := read(os.Args[1])
	if err != nil {
		exitUndecided(err)
	}
	giveTurns(operations)
	model := porcupine.Model{Partition: byKey, Init: func() any { return register{} }, Step: step, DescribeOperation: describe}
	result, search := porcupine.CheckOperationsVerbose(model, toHistory(operations), searchTimeout)
	fmt.Printf("%s: %d operations\n", result, len(operations))
	switch result {
	case porcupine.Unknown:
		exitUndecided("the search has timed out")
	case porcupine.Illegal:
		if err := porcupine.VisualizePath(model, search, os.Args[2]); err != nil {
			exitUndecided(err)
		}
		os.Exit(1)
	}
}
