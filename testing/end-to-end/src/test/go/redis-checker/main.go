// Redis-checker sends random commands to Redis servers that share their keys, and tells whether one
// Redis could have given the replies.
//
// Usage: redis-checker [-role TEMPLATES]... PAGE PORT... It prints a line for every 100
// replies. After a line of input, it stops sending as soon as every command has succeeded once.
//
// The exit status is 0 if Porcupine finds an order that explains all replies, and 1 if there is
// none. It is 2 if that cannot be decided, or if a command was refused or never succeeded. With
// status 1, it prints the first unexplained reply of each key. PAGE.txt then has those keys'
// histories, and PAGE.html shows the search for the first.
package main

import (
	"bufio"
	"cmp"
	"flag"
	"fmt"
	"maps"
	"math"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/anishathalye/porcupine"
)

const (
	callersPerPort = 3

	// The search takes exponential time in the number of unknown outcomes, so keys are replaced.
	roundsPerKey  = 50
	searchTimeout = time.Minute

	// The rarest commands succeed once in a few hundred rounds, so a short history can lack one.
	roundsToCoverAll = 10_000
)

// A request is one command, or several in a transaction or a script.
type request struct {
	key      string
	wrapper  string // Empty, "MULTI", or a command that runs a script.
	watch    int64  // The number of the WATCH that it belongs to, or 0.
	server   int    // The index of its port among those of its caller.
	commands [][]string
	start    int64 // Unix microseconds.
	end      int64
	replies  []any // Nil if the outcome is unknown.
}

// A pipeline is sent without waiting for replies.
type pipeline []request

type recorder struct {
	prefix     string
	keysAtOnce int64
	expected   []string // The templates whose commands must succeed.
	rounds     atomic.Int64
	isStopped  atomic.Bool

	lock      sync.Mutex
	sent      int
	answered  int
	byKey     map[string][]porcupine.Operation
	succeeded map[string]bool // The names of commands that have returned something other than an error.
	refusals  []string
}

// call sends rounds of pipelines.
func (r *recorder) call(caller int, ports []string, nextRound func(key string, number int64) []pipeline) {
	var servers []*connection
	for _, port := range ports {
		servers = append(servers, &connection{port: port})
	}
	for !r.isDone() {
		number := r.rounds.Add(1)
		key := fmt.Sprintf("%s:%d:%d", r.prefix, number/(roundsPerKey*r.keysAtOnce), number%r.keysAtOnce)
		for _, requests := range nextRound(key, number) {
			if server := servers[requests[0].server]; !r.exchange(caller, server, requests) {
				server.close() // This ends a WATCH.
				time.Sleep(20 * time.Millisecond)
				break
			}
		}
	}
}

func (r *recorder) isDone() bool {
	return r.isStopped.Load() && (len(r.neverSucceeded()) == 0 || r.rounds.Load() >= roundsToCoverAll)
}

func (r *recorder) neverSucceeded() []string {
	r.lock.Lock()
	defer r.lock.Unlock()
	return slices.DeleteFunc(slices.Clone(r.expected), func(template string) bool {
		return r.succeeded[strings.Fields(template)[0]]
	})
}

// exchange tells whether all requests were answered. Only a read ever follows another request, so
// nothing is lost by ignoring what follows a failure.
func (r *recorder) exchange(caller int, server *connection, requests pipeline) bool {
	start := time.Now().UnixMicro()
	if !server.send(requests) {
		return false
	}
	for _, each := range requests {
		replies, failure := server.receive(each)
		each.start, each.end, each.replies = start, time.Now().UnixMicro(), replies
		r.record(caller, each, failure)
		if failure != none {
			return false
		}
	}
	return true
}

func (r *recorder) record(caller int, each request, failure failure) {
	r.lock.Lock()
	defer r.lock.Unlock()
	r.sent++
	switch failure {
	case notApplied:
		return
	case refused:
		r.refusals = append(r.refusals, describe(each, nil))
		return
	case unknown:
		each.end = math.MaxInt64 / 2
	case none:
		r.noteSuccess(each)
		if r.answered++; r.answered%100 == 0 {
			fmt.Println(r.answered, "answered")
		}
	}
	r.byKey[each.key] = append(r.byKey[each.key], porcupine.Operation{ClientId: caller, Input: each, Call: each.start, Return: each.end})
}

func (r *recorder) noteSuccess(each request) {
	if _, isError := each.replies[0].(errorReply); isError {
		return
	}
	switch {
	case each.watch == 0:
		r.succeeded[cmp.Or(each.wrapper, each.commands[0][0])] = true
	case each.wrapper != "" && !each.hasLostWatch():
		r.succeeded["WATCH"] = true
	}
}

// requireSuccess ends the program if the history says nothing about a command.
func (r *recorder) requireSuccess() {
	if len(r.refusals) > 0 {
		exitUndecided(fmt.Sprint(len(r.refusals), " requests were refused, first ", r.refusals[0]))
	}
	if missing := r.neverSucceeded(); len(missing) > 0 {
		exitUndecided(fmt.Sprintf("%q have never succeeded", missing))
	}
}

func describe(input, _ any) string {
	each := input.(request)
	text := fmt.Sprint(each.wrapper, each.commands, " -> ", each.replies)
	if each.watch != 0 {
		return fmt.Sprintf("%s (watch %d)", text, each.watch)
	}
	return text
}

func exitUndecided(reason any) {
	fmt.Fprintln(os.Stderr, reason)
	os.Exit(2)
}

// firstUnexplained returns the earliest reply that the longest legal order leaves out.
func firstUnexplained(history []porcupine.Operation, search porcupine.LinearizationInfo) porcupine.Operation {
	var longest []int
	for _, order := range search.PartialLinearizations()[0] {
		if len(order) > len(longest) {
			longest = order
		}
	}
	first := porcupine.Operation{Return: math.MaxInt64}
	for i, operation := range history {
		if !slices.Contains(longest, i) && operation.Return < first.Return {
			first = operation
		}
	}
	return first
}

// check ends the program unless the history of every key is legal.
func check(byKey map[string][]porcupine.Operation, page string) {
	redis := porcupine.NondeterministicModel{
		Init:              func() []any { return []any{world{}} },
		Step:              func(before, input, _ any) []any { return step(before.(world), input.(request)) },
		Equal:             func(one, other any) bool { return fmt.Sprint(one) == fmt.Sprint(other) },
		DescribeOperation: describe,
	}
	model := redis.ToModel()
	var illegal int
	var report strings.Builder
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		history := byKey[key]
		result, search := porcupine.CheckOperationsVerbose(model, history, searchTimeout)
		if result == porcupine.Unknown {
			exitUndecided("the search has timed out for " + key)
		}
		if result == porcupine.Ok {
			continue
		}
		if illegal++; illegal == 1 {
			if err := porcupine.VisualizePath(model, search, page+".html"); err != nil {
				exitUndecided(err)
			}
		}
		unexplained := firstUnexplained(history, search)
		fmt.Println("unexplained:", describe(unexplained.Input, nil))
		for _, each := range history {
			mark := map[bool]string{true: " UNEXPLAINED"}[each.Call == unexplained.Call && each.Return == unexplained.Return]
			fmt.Fprintf(&report, "%d..%d us, caller %d: %s%s\n", each.Call-history[0].Call, each.Return-history[0].Call, each.ClientId, describe(each.Input, nil), mark)
		}
	}
	fmt.Printf("%d keys, %d illegal\n", len(byKey), illegal)
	if illegal > 0 {
		if err := os.WriteFile(page+".txt", []byte(report.String()), 0o644); err != nil {
			exitUndecided(err)
		}
		os.Exit(1)
	}
}

func main() {
	var roles []string
	flag.Func("role", "templates, separated by semicolons, that one caller repeats in place of random commands; \"2nd \" before one sends it to the second port", func(role string) error {
		roles = append(roles, role)
		return nil
	})
	flag.Parse()
	if flag.NArg() < 2 {
		exitUndecided("usage: redis-checker [-role TEMPLATES]... PAGE PORT...")
	}
	r := recorder{
		prefix:     fmt.Sprint(time.Now().UnixMilli()),
		keysAtOnce: 1,
		byKey:      map[string][]porcupine.Operation{},
		succeeded:  map[string]bool{},
	}
	var callers sync.WaitGroup
	start := func(caller int, ports []string, nextRound func(string, int64) []pipeline) {
		callers.Add(1)
		go func() {
			defer callers.Done()
			r.call(caller, ports, nextRound)
		}()
	}
	ports := flag.Args()[1:]
	for caller, role := range roles {
		start(caller, ports, func(key string, _ int64) []pipeline { return fixedRound(role, key) })
	}
	if len(roles) == 0 {
		r.keysAtOnce = 2
		r.expected = slices.Concat(templates, wrappers)
		for caller := range callersPerPort * len(ports) {
			start(caller, []string{ports[caller%len(ports)]}, drawRound)
		}
	}
	bufio.NewScanner(os.Stdin).Scan()
	r.isStopped.Store(true)
	callers.Wait()
	fmt.Printf("%d of %d requests answered\n", r.answered, r.sent)
	check(r.byKey, flag.Arg(0))
	r.requireSuccess()
}
