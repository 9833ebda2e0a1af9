package main

import (
	"context"

	"github.com/IBM/sarama"
)

func saramaWrite() {
	config := sarama.NewConfig()
	config.Producer.Return.Successes = true
	producer := must(sarama.NewAsyncProducer(servers, config))
	go func() {
		for {
			select {
			case message := <-producer.Successes():
				message.Metadata.(func(error))(nil)
			case failure := <-producer.Errors():
				failure.Msg.Metadata.(func(error))(failure.Err)
			}
		}
	}()
	writeOrders(func(order []byte, report func(error)) {
		producer.Input() <- &sarama.ProducerMessage{Topic: "orders", Value: sarama.ByteEncoder(order), Metadata: report}
	})
}

type saramaHandler struct{ stop context.CancelFunc }

func (saramaHandler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (saramaHandler) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (handler saramaHandler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		err := handle(message.Offset)
		if err != nil && err != errDone {
			return err
		}
		session.MarkMessage(message, "")
		if err == errDone {
			handler.stop()
			break
		}
	}
	return nil
}

func saramaRead() {
	config := sarama.NewConfig()
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	group := must(sarama.NewConsumerGroup(servers, "billing", config))
	defer group.Close()
	running, stop := context.WithCancel(ctx)
	defer stop()
	for running.Err() == nil {
		must(0, group.Consume(running, []string{"orders"}, saramaHandler{stop}))
	}
}
