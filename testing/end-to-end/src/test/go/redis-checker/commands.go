package main

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
)

// In a template, K is the key, F and G are different fields, V is a new value, S is a TTL in
// milliseconds that ends during the history, and L is one that does not. A field's own TTL is
// between the two. Repeated templates are drawn more often.
var templates = []string{
	"GET K", "STRLEN K", "MGET K", "SET K V", "SET K V PX S", "SET K V NX", "SET K V XX", "PSETEX K L V",
	"SETNX K V", "GETSET K V", "GETDEL K", "GETEX K PX S", "DELIFEQ K 1", "APPEND K 1", "INCR K", "DECRBY K 2",
	"DEL K", "DEL K", "DEL K", "UNLINK K", "EXISTS K", "TYPE K", "PTTL K", "TTL K",
	"PEXPIRE K S", "PEXPIRE K S", "PEXPIRE K L", "PEXPIRE K S NX", "PERSIST K",
	"HSET K F V", "HSET K F V G V", "HSET K F V G V", "HMSET K F V G V", "HSETNX K F V", "HSETNX K F V",
	"HGET K F", "HMGET K F G", "HGETALL K", "HGETALL K", "HKEYS K", "HVALS K", "HLEN K", "HEXISTS K F",
	"HSTRLEN K F", "HDEL K F", "HDEL K F G", "HINCRBY K F 1", "HGETDEL K FIELDS 2 F G",
	"HEXPIRE K 1000 FIELDS 1 F", "HPERSIST K FIELDS 1 F", "HTTL K FIELDS 2 F G",
	"HSETEX K EX 1000 FIELDS 2 F V G V", "HGETEX K EX 1000 FIELDS 1 F",
	"SADD K F", "SADD K F G", "SREM K F", "SISMEMBER K F", "SMISMEMBER K F G", "SMEMBERS K", "SCARD K", "SPOP K",
}

const longTtlMillis = 5_000_000

func drawCommand(allowed *regexp.Regexp, key string) []string {
	words := strings.Fields(templates[rand.IntN(len(templates))])
	if !allowed.MatchString(words[0]) {
		return drawCommand(allowed, key)
	}
	fields := rand.Perm(3)
	for i, word := range words {
		switch word {
		case "K":
			words[i] = key
		case "F":
			words[i] = fmt.Sprint("f", fields[0])
		case "G":
			words[i] = fmt.Sprint("f", fields[1])
		case "V":
			words[i] = fmt.Sprint(1 + rand.IntN(100_000))
		case "S":
			words[i] = fmt.Sprint(1 + rand.IntN(1<<rand.IntN(8)))
		case "L":
			words[i] = fmt.Sprint(longTtlMillis)
		}
	}
	return words
}

func draw(allowed *regexp.Regexp, key string) request {
	each := request{key: key, commands: [][]string{drawCommand(allowed, key)}}
	if wrapper := []string{"MULTI", "EVAL"}[rand.IntN(2)]; rand.IntN(5) == 0 && allowed.MatchString(wrapper) {
		each.wrapper = wrapper
		for range 1 + rand.IntN(2) {
			each.commands = append(each.commands, drawCommand(allowed, key))
		}
	}
	return each
}
