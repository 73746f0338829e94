package main

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// A gateway that guesses a key estimates the replicas' time, and may be off by so much.
const slackMicros = 400_000

const wrongType = errorReply("WRONGTYPE")

type field struct {
	value  string
	hasTtl bool
}

// A state is the model of one key. Only the interval in which it expires is known.
type state struct {
	kind     string // Empty if the key does not exist.
	value    string
	fields   map[string]field
	ttl      int64 // In milliseconds, as it was given; 0 for none.
	earliest int64
	latest   int64
}

// step returns the states that a request can leave, given its replies.
func step(before state, each request) []any {
	var starts []state
	if before.ttl == 0 || each.start <= before.latest {
		starts = append(starts, before)
	}
	if before.ttl != 0 && each.end >= before.earliest {
		starts = append(starts, state{})
	}
	var results []any
	for _, start := range starts {
		results = append(results, run(start, each, 0)...)
	}
	return results
}

func run(current state, each request, index int) []any {
	if index == len(each.commands) {
		return []any{current}
	}
	words := each.commands[index]
	choices := []string{""}
	if words[0] == "SPOP" && current.kind == "set" {
		choices = slices.Sorted(maps.Keys(current.fields))
	}
	var results []any
	for _, popped := range choices {
		next := current
		next.fields = maps.Clone(current.fields)
		expected := next.apply(words, popped, each)
		if next.kind != "string" && len(next.fields) == 0 {
			next = state{}
		}
		if each.replies == nil || index < len(each.replies) && canonical(words[0], expected) == canonical(words[0], each.replies[index]) {
			results = append(results, run(next, each, index+1)...)
		}
	}
	return results
}

// canonical leaves out what Redis does not define: orders, exact TTLs and the texts of errors.
func canonical(command string, reply any) string {
	switch own := reply.(type) {
	case errorReply:
		return "error " + strings.Fields(string(own))[0]
	case int64:
		if strings.HasSuffix(command, "TTL") && own >= 0 {
			return "some"
		}
	case []any:
		var parts []string
		for i, element := range own {
			if command == "HGETALL" && i%2 == 1 {
				parts[i/2] += "=" + canonical(command, element)
			} else {
				parts = append(parts, canonical(command, element))
			}
		}
		if slices.Contains([]string{"HGETALL", "HKEYS", "HVALS", "SMEMBERS"}, command) {
			slices.Sort(parts)
		}
		return fmt.Sprint(parts)
	}
	return fmt.Sprint(reply)
}

func count(isTrue bool) int64 {
	if isTrue {
		return 1
	}
	return 0
}

func (s *state) expire(millis string, each request) {
	s.ttl, _ = strconv.ParseInt(millis, 10, 64)
	s.earliest = each.start + 1000*s.ttl - slackMicros
	s.latest = each.end + 1000*s.ttl + slackMicros
	for name, own := range s.fields {
		s.fields[name] = field{own.value, own.hasTtl && s.keepsFieldTtls()}
	}
}

// keepsFieldTtls is the gateway's one difference here: a hash's TTL replaces longer ones of fields.
func (s *state) keepsFieldTtls() bool {
	return s.ttl == 0 || s.ttl == longTtlMillis
}

func (s *state) apply(words []string, popped string, each request) any {
	exists := s.kind != ""
	switch words[0] {
	case "DEL", "UNLINK":
		*s = state{}
		return count(exists)
	case "EXISTS":
		return count(exists)
	case "TYPE":
		return map[bool]string{true: s.kind, false: "none"}[exists]
	case "TTL", "PTTL":
		return count(exists) + count(s.ttl != 0) - 2
	case "PEXPIRE":
		isAllowed := exists && (len(words) == 3 || s.ttl == 0)
		if isAllowed {
			s.expire(words[2], each)
		}
		return count(isAllowed)
	case "PERSIST":
		hadTtl := s.ttl != 0
		s.ttl, s.earliest, s.latest = 0, 0, 0
		return count(hadTtl)
	case "SET", "SETNX", "PSETEX", "MGET":
		return s.applyToAnyType(words, each)
	}
	kind := "string"
	if words[0][0] == 'H' {
		kind = "hash"
	} else if words[0][0] == 'S' && words[0] != "STRLEN" {
		kind = "set"
	}
	if exists && s.kind != kind {
		return wrongType
	}
	if kind == "string" {
		return s.applyToString(words, each)
	}
	if !exists {
		s.kind, s.fields = kind, map[string]field{}
	}
	return s.applyToMap(words, popped)
}

func (s *state) stringOrNil() any {
	if s.kind != "string" {
		return nil
	}
	return s.value
}

func (s *state) applyToAnyType(words []string, each request) any {
	exists := s.kind != ""
	switch {
	case words[0] == "MGET":
		return []any{s.stringOrNil()}
	case words[0] == "SETNX":
		if !exists {
			*s = state{kind: "string", value: words[2]}
		}
		return count(!exists)
	case words[0] == "PSETEX":
		words = []string{"SET", words[1], words[3], "PX", words[2]}
	case len(words) == 4 && exists == (words[3] == "NX"):
		return nil
	}
	*s = state{kind: "string", value: words[2]}
	if len(words) == 5 {
		s.expire(words[4], each)
	}
	return "OK"
}

func (s *state) applyToString(words []string, each request) any {
	old := s.stringOrNil()
	switch words[0] {
	case "STRLEN":
		return int64(len(s.value))
	case "GETSET":
		*s = state{kind: "string", value: words[2]}
	case "GETDEL":
		*s = state{}
	case "GETEX":
		s.expire(words[3], each)
	case "DELIFEQ":
		if old == words[2] {
			*s = state{}
		}
		return count(old == words[2])
	case "APPEND":
		s.kind, s.value = "string", s.value+words[2]
		return int64(len(s.value))
	case "INCR", "DECRBY":
		s.kind = "string"
		return add(&s.value, map[string]int64{"INCR": 1, "DECRBY": -2}[words[0]])
	}
	return old
}

func add(value *string, amount int64) any {
	number, err := strconv.ParseInt(*value, 10, 64)
	if *value != "" && (err != nil || fmt.Sprint(number) != *value) {
		return errorReply("ERR")
	}
	*value = fmt.Sprint(number + amount)
	return number + amount
}

func (s *state) applyToMap(words []string, popped string) any {
	names := slices.Sorted(maps.Keys(s.fields))
	switch words[0] {
	case "HLEN", "SCARD":
		return int64(len(names))
	case "HKEYS", "SMEMBERS":
		return s.each(names, func(name string, _ field, _ bool) any { return name })
	case "HVALS":
		return s.each(names, s.get)
	case "HGETALL":
		pairs := []any{}
		for _, name := range names {
			pairs = append(pairs, name, s.fields[name].value)
		}
		return pairs
	case "SPOP":
		delete(s.fields, popped)
		return map[bool]any{true: popped}[popped != ""]
	case "HSET":
		return s.setAll(words[2:], false)
	case "HMSET":
		s.setAll(words[2:], false)
		return "OK"
	case "HSETEX":
		s.setAll(words[6:], s.keepsFieldTtls())
		return int64(1)
	case "HGET", "HEXISTS", "HSTRLEN", "HSETNX", "HINCRBY", "SISMEMBER":
		return s.each(words[2:3], s.ofField(words))[0]
	case "HDEL", "SREM", "SADD":
		var sum int64
		for _, reply := range s.each(words[2:], s.ofField(words)) {
			sum += reply.(int64)
		}
		return sum
	case "HMGET", "SMISMEMBER":
		return s.each(words[2:], s.ofField(words))
	default:
		return s.each(words[slices.Index(words, "FIELDS")+2:], s.ofField(words))
	}
}

type fieldStep func(name string, old field, exists bool) any

func (s *state) each(names []string, step fieldStep) []any {
	replies := []any{}
	for _, name := range names {
		old, exists := s.fields[name]
		replies = append(replies, step(name, old, exists))
	}
	return replies
}

func (s *state) get(_ string, old field, exists bool) any {
	return map[bool]any{true: old.value}[exists]
}

func (s *state) setAll(pairs []string, hasTtl bool) int64 {
	before := len(s.fields)
	for i := 0; i < len(pairs); i += 2 {
		s.fields[pairs[i]] = field{pairs[i+1], hasTtl}
	}
	return int64(len(s.fields) - before)
}

func (s *state) ofField(words []string) fieldStep {
	return func(name string, old field, exists bool) any {
		switch words[0] {
		case "HEXISTS", "SISMEMBER", "SMISMEMBER":
			return count(exists)
		case "HSTRLEN":
			return int64(len(old.value))
		case "HSETNX", "SADD":
			if !exists {
				s.fields[name] = field{value: map[bool]string{true: words[len(words)-1]}[s.kind == "hash"]}
			}
			return count(!exists)
		case "HINCRBY":
			sum := add(&old.value, 1)
			s.fields[name] = old
			return sum
		case "HDEL", "SREM":
			delete(s.fields, name)
			return count(exists)
		case "HGETDEL":
			delete(s.fields, name)
		case "HTTL":
			return count(exists) + count(old.hasTtl) - 2
		case "HEXPIRE", "HGETEX", "HPERSIST":
			if exists {
				s.fields[name] = field{old.value, words[0] != "HPERSIST" && s.keepsFieldTtls()}
			}
			if words[0] != "HGETEX" {
				return map[bool]int64{true: 2*count(words[0] == "HEXPIRE" || old.hasTtl) - 1, false: -2}[exists]
			}
		}
		return s.get(name, old, exists)
	}
}
