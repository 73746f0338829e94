package main

import (
	"fmt"
	"slices"
)

// A watch is what the model knows of one WATCH. EXEC may commit only if the key is as it was at the
// WATCH and at the read that followed it. It may fail only if the key was written or has expired.
type watch struct {
	seen       string // The key at the WATCH.
	hasMisread bool   // Whether the read has seen anything else.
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
		own.isTouched = own.isTouched || isWritten
		next.watches[number] = own
	}
	return next
}

func (w world) serve(each request) []any {
	if each.watch != 0 {
		w = w.after(w.key, false)
		own, isOpen := w.watches[each.watch]
		now := fmt.Sprint(w.key)
		switch {
		case each.commands[0][0] == "WATCH":
			w.watches[each.watch] = watch{seen: now}
			return []any{w}
		case !isOpen:
			return nil // A pipelined read comes after its WATCH.
		case each.wrapper == "":
			own.hasMisread = own.hasMisread || own.seen != now
			w.watches[each.watch] = own
		default:
			delete(w.watches, each.watch)
			mayCommit := own.seen == now && !own.hasMisread
			if each.hasLostWatch() && own.isTouched || each.replies == nil && !mayCommit {
				return []any{w}
			}
			if each.hasLostWatch() || !mayCommit {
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
