package main

import (
	"bufio"
	"crypto/sha1"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"
	"time"
)

// Runs the commands in its arguments, and returns their replies.
const script = `local replies = {}
for i, line in ipairs(ARGV) do
  local words = {}
  for word in line:gmatch('%S+') do words[#words + 1] = word end
  replies[i] = redis.pcall(unpack(words))
end
return replies`

type failure int

const (
	none failure = iota
	notApplied
	refused // Not applied either.
	unknown
)

// An errorReply is the text of an error. Other replies are nil, an int64, a string or a list.
type errorReply string

type connection struct {
	port   string
	socket net.Conn
	input  *bufio.Reader
}

// send writes requests as one pipeline, and tells whether there was a connection for that.
func (c *connection) send(requests pipeline) bool {
	if c.socket == nil {
		socket, err := net.Dial("tcp", "127.0.0.1:"+c.port)
		if err != nil {
			return false
		}
		c.socket, c.input = socket, bufio.NewReader(socket)
	}
	var text strings.Builder
	for _, each := range requests {
		for _, words := range linesOf(each) {
			fmt.Fprintf(&text, "*%d\r\n", len(words))
			for _, word := range words {
				fmt.Fprintf(&text, "$%d\r\n%s\r\n", len(word), word)
			}
		}
	}
	// After an error here, receive fails too.
	c.socket.SetDeadline(time.Now().Add(time.Minute))
	io.WriteString(c.socket, text.String())
	return true
}

// receive returns the replies to the commands of the next request that was sent.
func (c *connection) receive(each request) ([]any, failure) {
	var reply any
	for range linesOf(each) {
		var err error
		if reply, err = c.read(); err != nil {
			return nil, unknown
		}
	}
	if text, isError := reply.(errorReply); isError {
		switch code := strings.Fields(string(text))[0]; {
		case code == "UNKNOWN" || strings.Contains(string(text), "may still take effect"):
			return nil, unknown
		case code == "TRYAGAIN":
			return nil, notApplied
		case code == "NOPERM" || code == "EXECABORT":
			return []any{reply}, refused
		}
	}
	if list, isList := reply.([]any); isList && each.wrapper != "" {
		return list, none
	}
	return []any{reply}, none
}

func (c *connection) close() {
	if c.socket != nil {
		c.socket.Close()
		c.socket = nil
	}
}

func linesOf(each request) [][]string {
	switch each.wrapper {
	case "":
		return each.commands
	case "MULTI":
		return append(append([][]string{{"MULTI"}}, each.commands...), []string{"EXEC"})
	}
	words := []string{each.wrapper, script, "1", each.key}
	for _, command := range each.commands {
		words = append(words, strings.Join(command, " "))
	}
	if !strings.HasPrefix(each.wrapper, "EVALSHA") {
		return [][]string{words}
	}
	words[1] = fmt.Sprintf("%x", sha1.Sum([]byte(script)))
	return [][]string{{"SCRIPT", "LOAD", script}, words}
}

func (c *connection) read() (any, error) {
	line, err := c.input.ReadString('\n')
	if err != nil {
		return nil, err
	}
	rest := strings.TrimSpace(line[1:])
	number, _ := strconv.ParseInt(rest, 10, 64)
	switch {
	case line[0] == '+':
		return rest, nil
	case line[0] == '-':
		return errorReply(rest), nil
	case line[0] == ':':
		return number, nil
	case number < 0:
		return nil, nil
	case line[0] == '$':
		value := make([]byte, number+2)
		_, err = io.ReadFull(c.input, value)
		return string(value[:number]), err
	}
	list := make([]any, number)
	for i := 0; i < len(list) && err == nil; i++ {
		list[i], err = c.read()
	}
	return list, err
}
