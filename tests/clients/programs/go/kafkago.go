package main

import "github.com/segmentio/kafka-go"

func kafkaGoWrite(acks kafka.RequiredAcks) {
	writer := &kafka.Writer{Addr: kafka.TCP(servers...), Topic: "orders", RequiredAcks: acks}
	defer writer.Close()
	writeOrders(func(order []byte, report func(error)) {
		go func() { report(writer.WriteMessages(ctx, kafka.Message{Value: order})) }()
	})
}

func kafkaGoRead() {
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: servers, GroupID: "billing", Topic: "orders"})
	defer reader.Close()
	for handle(must(reader.ReadMessage(ctx)).Offset) == nil {
	}
}
