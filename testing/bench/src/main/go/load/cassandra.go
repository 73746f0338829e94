package main

import (
	"context"
	"fmt"

	"github.com/gocql/gocql"
)

// connectCassandra returns one session, which reads and writes at QUORUM. Every node holds all keys.
func connectCassandra(endpoints []string) ([]store, error) {
	cluster := gocql.NewCluster(endpoints...)
	cluster.Consistency = gocql.Quorum
	cluster.NumConns = 1
	cluster.WriteCoalesceWaitTime = 0 // It would delay a single caller.
	session, err := cluster.CreateSession()
	if err != nil {
		return nil, err
	}
	replication := fmt.Sprintf("{'class': 'SimpleStrategy', 'replication_factor': %d}", len(endpoints))
	for _, schema := range []string{
		"CREATE KEYSPACE IF NOT EXISTS bench WITH replication = " + replication,
		fmt.Sprint("CREATE TABLE IF NOT EXISTS bench.records (k text PRIMARY KEY, v blob) WITH default_time_to_live = ", ttl.Seconds()),
	} {
		if err := session.Query(schema).Exec(); err != nil {
			return nil, err
		}
	}
	const insert = "INSERT INTO bench.records (k, v) VALUES (?, ?)"
	return []store{{
		get: func(ctx context.Context, key string) error {
			return session.Query("SELECT v FROM bench.records WHERE k = ?", key).WithContext(ctx).Exec()
		},
		set: func(ctx context.Context, key string, value []byte) error {
			return session.Query(insert, key, value).WithContext(ctx).Exec()
		},
		setIfAbsent: func(ctx context.Context, key string, value []byte) error {
			_, err := session.Query(insert+" IF NOT EXISTS", key, value).WithContext(ctx).MapScanCAS(map[string]any{})
			return err
		},
	}}, nil
}
