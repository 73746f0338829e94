// Redis-checker sends random commands to Redis servers that share their keys, and tells whether one
// Redis could have given the replies.
//
// Usage: redis-checker [-commands PATTERN] PAGE PORT... It prints a line for every 100 replies, and
// stops sending at a line of input. The exit status is 0 if Porcupine finds an order that explains
// all replies, 1 if there is none, and 2 if that cannot be decided. With status 1, PAGE is an HTML
// page that shows where the search ended.
package main

import (
	"bufio"
	"flag"
	"fmt"
	"maps"
	"math"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/anishathalye/porcupine"
)

const (
	callersPerPort = 3
	keysAtOnce     = 2

	// The search takes exponential time in the number of unknown outcomes, so keys are replaced.
	requestsPerKey = 60
	searchTimeout  = time.Minute
)

// A request is one command, or several in a transaction or a script.
type request struct {
	key      string
	wrapper  string // Empty, "MULTI" or "EVAL".
	commands [][]string
	start    int64 // Unix microseconds.
	end      int64
	replies  []any // Nil if the outcome is unknown.
}

type recorder struct {
	allowed   *regexp.Regexp
	prefix    string
	sent      atomic.Int64
	answered  atomic.Int64
	isStopped atomic.Bool
	lock      sync.Mutex
	byKey     map[string][]porcupine.Operation
}

func (r *recorder) call(caller int, port string) {
	server := connection{port: port}
	for !r.isStopped.Load() {
		number := r.sent.Add(1)
		each := draw(r.allowed, fmt.Sprintf("%s:%d:%d", r.prefix, number/(requestsPerKey*keysAtOnce), number%keysAtOnce))
		each.start = time.Now().UnixMicro()
		replies, failure := server.run(each)
		each.end, each.replies = time.Now().UnixMicro(), replies
		if failure != none {
			time.Sleep(20 * time.Millisecond)
		} else if count := r.answered.Add(1); count%100 == 0 {
			fmt.Println(count, "answered")
		}
		if failure == unknown {
			each.end = math.MaxInt64 / 2
		}
		if failure != notApplied {
			r.lock.Lock()
			r.byKey[each.key] = append(r.byKey[each.key], porcupine.Operation{ClientId: caller, Input: each, Call: each.start, Return: each.end})
			r.lock.Unlock()
		}
	}
}

func describe(input, _ any) string {
	each := input.(request)
	return fmt.Sprint(each.wrapper, each.commands, " -> ", each.replies)
}

func exitUndecided(reason any) {
	fmt.Fprintln(os.Stderr, reason)
	os.Exit(2)
}

func check(byKey map[string][]porcupine.Operation, page string) {
	redis := porcupine.NondeterministicModel{
		Init:              func() []any { return []any{state{}} },
		Step:              func(before, input, _ any) []any { return step(before.(state), input.(request)) },
		Equal:             func(one, other any) bool { return fmt.Sprint(one) == fmt.Sprint(other) },
		DescribeOperation: describe,
	}
	model := redis.ToModel()
	var illegal []string
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		result, search := porcupine.CheckOperationsVerbose(model, byKey[key], searchTimeout)
		if result == porcupine.Unknown {
			exitUndecided("the search has timed out for " + key)
		}
		if result == porcupine.Illegal {
			if illegal = append(illegal, key); len(illegal) == 1 {
				if err := porcupine.VisualizePath(model, search, page); err != nil {
					exitUndecided(err)
				}
			}
		}
	}
	fmt.Printf("%d keys, %d illegal %s\n", len(byKey), len(illegal), strings.Join(illegal[:min(len(illegal), 5)], " "))
	if len(illegal) > 0 {
		os.Exit(1)
	}
}

func main() {
	pattern := flag.String("commands", ".*", "a pattern for the names of the commands to send")
	flag.Parse()
	if flag.NArg() < 2 {
		exitUndecided("usage: redis-checker [-commands PATTERN] PAGE PORT...")
	}
	r := recorder{
		allowed: regexp.MustCompile("^(" + *pattern + ")$"),
		prefix:  fmt.Sprint(time.Now().UnixMilli()),
		byKey:   map[string][]porcupine.Operation{},
	}
	var callers sync.WaitGroup
	ports := flag.Args()[1:]
	for caller := range callersPerPort * len(ports) {
		callers.Add(1)
		go func() {
			defer callers.Done()
			r.call(caller, ports[caller%len(ports)])
		}()
	}
	bufio.NewScanner(os.Stdin).Scan()
	r.isStopped.Store(true)
	callers.Wait()
	fmt.Printf("%d of %d requests answered\n", r.answered.Load(), r.sent.Load())
	check(r.byKey, flag.Arg(0))
}
