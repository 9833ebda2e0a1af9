// The Go programs for faults.py. The arguments are a client, and `write` or `read`.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/segmentio/kafka-go"
)

var (
	ctx     = context.Background()
	servers = strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
	fault   = os.Getenv("FAULT")
	// The handler returns this when the program is to close.
	errDone = errors.New("done")
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return value
}

// `send` must not wait for the answer. It calls `report` when that has come.
func writeOrders(send func(order []byte, report func(error))) {
	var open sync.WaitGroup
	for number := range must(strconv.Atoi(os.Getenv("SECONDS"))) * 10 {
		order := fmt.Sprint("order ", number+1)
		open.Add(1)
		send([]byte(order), func(err error) {
			if err == nil {
				fmt.Printf("sent %s\n", order)
			} else {
				fmt.Printf("failed %s: %v\n", order, err)
			}
			open.Done()
		})
		time.Sleep(100 * time.Millisecond)
	}
	open.Wait()
}

func handle(offset int64) error {
	if fault == "handler_throws" && offset == 10 {
		fmt.Println("throws")
		return errors.New("the handler has failed")
	}
	fmt.Println("handled", offset)
	if fault == "closed_in_mid_batch" && offset == 10 {
		return errDone
	}
	if fault == "consumer_killed" {
		time.Sleep(100 * time.Millisecond)
	}
	return nil
}

func main() {
	map[string]func(){
		"franz-go write":          franzWrite,
		"franz-go read":           franzRead,
		"sarama write":            saramaWrite,
		"sarama read":             saramaRead,
		"kafka-go write":          func() { kafkaGoWrite(kafka.RequireNone) },
		"kafka-go-acks-all write": func() { kafkaGoWrite(kafka.RequireAll) },
		"kafka-go read":           kafkaGoRead,
	}[strings.Join(os.Args[1:], " ")]()
}
