package main

import (
	"fmt"
	"slices"
)

// A watch is what the model knows of one WATCH. EXEC may commit only if the key has not changed
// since, even for a moment. It may fail only if the key was written or has expired.
type watch struct {
	hasChanged bool
	isTouched  bool
}

// A world is a key with the watches on it, by their numbers.
type world struct {
	key     state
	watches map[int64]watch
}

// step returns the worlds that a request can leave, given its replies.
func step(before world, each request) []any {
	var results []any
	if before.key.ttl == "" || each.start <= before.key.latest {
		results = before.serve(each)
	}
	if before.key.ttl != "" && each.end >= before.key.earliest {
		results = append(results, before.after(state{}, true).serve(each)...)
	}
	return results
}

func (w world) after(key state, isWritten bool) world {
	next := world{key, map[int64]watch{}}
	for number, own := range w.watches {
		own.hasChanged = own.hasChanged || fmt.Sprint(key) != fmt.Sprint(w.key)
		own.isTouched = own.isTouched || isWritten
		next.watches[number] = own
	}
	return next
}

func (w world) serve(each request) []any {
	if each.watch != 0 {
		w = w.after(w.key, false)
		own, isOpen := w.watches[each.watch]
		switch {
		case each.commands[0][0] == "WATCH":
			w.watches[each.watch] = watch{}
			return []any{w}
		case !isOpen:
			return nil // A pipelined read comes after its WATCH.
		case each.wrapper != "":
			delete(w.watches, each.watch)
			if each.hasLostWatch() && own.isTouched || each.replies == nil && own.hasChanged {
				return []any{w}
			}
			if each.hasLostWatch() || own.hasChanged {
				return nil
			}
		}
	}
	writes := slices.ContainsFunc(each.commands, func(words []string) bool { return !isRead(words[0]) })
	var results []any
	for _, key := range run(w.key, each, 0) {
		results = append(results, w.after(key, writes))
	}
	return results
}

// hasLostWatch tells whether EXEC has returned nil. A transaction has several commands.
func (r request) hasLostWatch() bool {
	return len(r.replies) == 1 && r.replies[0] == nil
}
