// Loads etcd through its own client library, as "wcn bench compare" loads our servers, and prints one JSON object.
// Reads are linearizable, which is etcd's default.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"math/rand"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const callTimeout = 10 * time.Second

var (
	endpoints   = flag.String("endpoints", "", "the members' addresses, separated by commas")
	callers     = flag.Int("callers", 100, "operations at a time")
	readPercent = flag.Int("reads", 80, "percent of operations that read")
	keyCount    = flag.Int("keys", 4000, "number of keys, which are drawn evenly")
	valueBytes  = flag.Int("value-size", 1024, "size of each value")
	duration    = flag.Duration("duration", 10*time.Second, "length of the load")
	fills       = flag.Bool("fill", false, "write each key once instead")
	counts      = flag.Bool("count", false, "add to one key by transactions instead")
)

// tally collects the outcomes of all callers.
type tally struct {
	lock      sync.Mutex
	latencies []time.Duration
	errors    map[string]int
}

func (t *tally) measure(operation func(context.Context) error) {
	ctx, cancel := context.WithTimeout(context.Background(), callTimeout)
	defer cancel()
	began := time.Now()
	err := operation(ctx)
	took := time.Since(began)
	t.lock.Lock()
	defer t.lock.Unlock()
	if err == nil {
		t.latencies = append(t.latencies, took)
	} else {
		t.errors[err.Error()]++
	}
}

func (t *tally) millisAt(percent int) float64 {
	if len(t.latencies) == 0 {
		return 0
	}
	slices.Sort(t.latencies)
	return t.latencies[len(t.latencies)*percent/100].Seconds() * 1e3
}

// addOne reads a counter, and writes it unless it has changed; etcd's library repeats that.
func addOne(ctx context.Context, client *etcd.Client) error {
	_, err := concurrency.NewSTM(client, func(transaction concurrency.STM) error {
		count, _ := strconv.Atoi(transaction.Get("counter"))
		transaction.Put("counter", strconv.Itoa(count+1))
		return nil
	}, concurrency.WithAbortContext(ctx))
	return err
}

func runCaller(number int, client *etcd.Client, end time.Time, outcomes *tally) {
	random := rand.New(rand.NewSource(time.Now().UnixNano() + int64(number)))
	value := make([]byte, *valueBytes)
	random.Read(value)
	call := func(key int, isRead bool) {
		name := fmt.Sprint("key-", key)
		outcomes.measure(func(ctx context.Context) (err error) {
			if *counts {
				err = addOne(ctx, client)
			} else if isRead {
				_, err = client.Get(ctx, name)
			} else {
				_, err = client.Put(ctx, name, string(value))
			}
			return err
		})
	}
	if *fills {
		for key := number; key < *keyCount; key += *callers {
			call(key, false)
		}
		return
	}
	for time.Now().Before(end) {
		call(random.Intn(*keyCount), random.Intn(100) < *readPercent)
	}
}

func main() {
	flag.Parse()
	client, err := etcd.New(etcd.Config{Endpoints: strings.Split(*endpoints, ",")})
	if err != nil {
		log.Fatal(err)
	}
	outcomes := tally{errors: map[string]int{}}
	began := time.Now()
	var running sync.WaitGroup
	for number := range *callers {
		running.Add(1)
		go func() {
			defer running.Done()
			runCaller(number, client, began.Add(*duration), &outcomes)
		}()
	}
	running.Wait()
	seconds := time.Since(began).Seconds()
	err = json.NewEncoder(os.Stdout).Encode(map[string]any{
		"seconds":   seconds,
		"answered":  len(outcomes.latencies),
		"errors":    outcomes.errors,
		"p50Millis": outcomes.millisAt(50),
		"p99Millis": outcomes.millisAt(99),
	})
	if err != nil {
		log.Fatal(err)
	}
}
