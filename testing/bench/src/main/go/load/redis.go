package main

import (
	"context"
	"fmt"
	"sync/atomic"

	"github.com/redis/go-redis/v9"
)

const (
	endlessConnections = 8
	endlessPipeline    = 128
)

var rateLimiter = redis.NewScript(`local count = redis.call('incr', KEYS[1])
if count == 1 then redis.call('pexpire', KEYS[1], ARGV[1]) end
return count`)

// startEndlessScripts fills some connections with scripts that never end. Its result kills them all.
func startEndlessScripts(endpoint string) (stop func()) {
	client := redis.NewClient(&redis.Options{Addr: endpoint, PoolSize: endlessConnections + 1, ReadTimeout: -1, MaxRetries: -1})
	ctx := context.Background()
	var ended atomic.Int32
	for connection := range endlessConnections {
		go func() {
			defer ended.Add(1)
			pipeline := client.Pipeline()
			for index := range endlessPipeline {
				pipeline.Eval(ctx, "while true do end", []string{fmt.Sprint("endless-", connection, "-", index)})
			}
			_, _ = pipeline.Exec(ctx) // Every reply is an error.
		}()
	}
	return func() {
		for ended.Load() < endlessConnections {
			client.ScriptKill(ctx)
		}
	}
}

// connectRedis returns a client for each server, with a connection for each caller. A missing key is an error.
func connectRedis(endpoints []string) ([]store, error) {
	var stores []store
	for _, endpoint := range endpoints {
		client := redis.NewClient(&redis.Options{Addr: endpoint, PoolSize: *callers, ReadTimeout: callTimeout, MaxRetries: -1})
		stores = append(stores, store{
			get: func(ctx context.Context, key string) error { return client.Get(ctx, key).Err() },
			set: func(ctx context.Context, key string, value []byte) error {
				return client.Set(ctx, key, value, ttl).Err()
			},
			setIfAbsent: func(ctx context.Context, key string, value []byte) error {
				return lockError(client.SetNX(ctx, key, value, ttl).Result())
			},
			setFields: func(ctx context.Context, key string, fields map[string]any) error {
				return client.HSet(ctx, key, fields).Err()
			},
			limitRate: func(ctx context.Context, key string) error {
				return rateLimiter.Run(ctx, client, []string{key}, ttl.Milliseconds()).Err()
			},
		})
	}
	return stores, nil
}
