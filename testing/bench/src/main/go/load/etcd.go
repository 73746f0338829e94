package main

import (
	"context"
	"strconv"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// connectEtcd returns one client for all members. Its reads are linearizable, which is the default.
func connectEtcd(endpoints []string) ([]store, error) {
	client, err := etcd.New(etcd.Config{Endpoints: endpoints})
	return []store{{
		get: func(ctx context.Context, key string) error {
			_, err := client.Get(ctx, key)
			return err
		},
		set: func(ctx context.Context, key string, value []byte) error {
			_, err := client.Put(ctx, key, string(value))
			return err
		},
		setIfAbsent: func(ctx context.Context, key string, value []byte) error {
			isAbsent := etcd.Compare(etcd.CreateRevision(key), "=", 0)
			response, err := client.Txn(ctx).If(isAbsent).Then(etcd.OpPut(key, string(value))).Commit()
			return lockError(err == nil && response.Succeeded, err)
		},
		increment: func(ctx context.Context) error { return addOne(ctx, client) },
	}}, err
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
