package main

import (
	"bufio"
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
	unknown
)

// An errorReply is the text of an error. Other replies are nil, an int64, a string or a list.
type errorReply string

type connection struct {
	port   string
	socket net.Conn
	input  *bufio.Reader
}

func (c *connection) run(each request) ([]any, failure) {
	if c.socket == nil {
		socket, err := net.Dial("tcp", "127.0.0.1:"+c.port)
		if err != nil {
			return nil, notApplied
		}
		c.socket, c.input = socket, bufio.NewReader(socket)
	}
	reply, err := c.exchange(linesOf(each))
	if err != nil {
		c.socket.Close()
		c.socket = nil
		return nil, unknown
	}
	if text, isError := reply.(errorReply); isError {
		switch code := strings.Fields(string(text))[0]; {
		case code == "UNKNOWN" || strings.Contains(string(text), "may still take effect"):
			return nil, unknown
		case code == "TRYAGAIN" || code == "NOPERM" || code == "EXECABORT":
			return nil, notApplied
		}
	}
	if list, isList := reply.([]any); isList && each.wrapper != "" {
		return list, none
	}
	return []any{reply}, none
}

func linesOf(each request) [][]string {
	switch each.wrapper {
	case "MULTI":
		return append(append([][]string{{"MULTI"}}, each.commands...), []string{"EXEC"})
	case "EVAL":
		words := []string{"EVAL", script, "1", each.key}
		for _, command := range each.commands {
			words = append(words, strings.Join(command, " "))
		}
		return [][]string{words}
	default:
		return each.commands
	}
}

// exchange sends a pipeline, and returns its last reply.
func (c *connection) exchange(lines [][]string) (reply any, err error) {
	var text strings.Builder
	for _, words := range lines {
		fmt.Fprintf(&text, "*%d\r\n", len(words))
		for _, word := range words {
			fmt.Fprintf(&text, "$%d\r\n%s\r\n", len(word), word)
		}
	}
	if err = c.socket.SetDeadline(time.Now().Add(time.Minute)); err == nil {
		_, err = io.WriteString(c.socket, text.String())
	}
	for i := 0; i < len(lines) && err == nil; i++ {
		reply, err = c.read()
	}
	return reply, err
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
