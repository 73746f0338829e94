package main

import (
	"context"

	"github.com/redis/go-redis/v9"
)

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
				return client.SetNX(ctx, key, value, ttl).Err()
			},
		})
	}
	return stores, nil
}
