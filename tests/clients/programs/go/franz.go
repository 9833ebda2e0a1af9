package main

import "github.com/twmb/franz-go/pkg/kgo"

func franzWrite() {
	producer := must(kgo.NewClient(kgo.SeedBrokers(servers...)))
	defer producer.Close()
	writeOrders(func(order []byte, report func(error)) {
		record := &kgo.Record{Topic: "orders", Value: order}
		producer.Produce(ctx, record, func(_ *kgo.Record, err error) { report(err) })
	})
}

func franzRead() {
	seeds := kgo.SeedBrokers(servers...)
	consumer := must(kgo.NewClient(seeds, kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders")))
	defer consumer.Close()
	for {
		for _, record := range consumer.PollFetches(ctx).Records() {
			if handle(record.Offset) != nil {
				return
			}
		}
	}
}
