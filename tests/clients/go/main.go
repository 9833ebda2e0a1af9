// Checks with franz-go. The argument names one. run.py ends a check that hangs.
package main

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"log"
	"os"
	"reflect"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/sasl/plain"
)

var ctx = context.Background()

func must(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func equal(got, expected any) {
	if !reflect.DeepEqual(got, expected) {
		log.Panicf("Got %v instead of %v", got, expected)
	}
}

func client(options ...kgo.Opt) *kgo.Client {
	seeds := kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...)
	if file := os.Getenv("PARTITURA_CA_FILE"); file != "" {
		authority, err := os.ReadFile(file)
		must(err)
		trusted := x509.NewCertPool()
		trusted.AppendCertsFromPEM(authority)
		user := plain.Auth{User: "kit", Pass: "made-up"}
		options = append(options, kgo.DialTLSConfig(&tls.Config{RootCAs: trusted}), kgo.SASL(user.AsMechanism()))
	}
	made, err := kgo.NewClient(append(options, seeds, kgo.DefaultProduceTopic("orders"))...)
	must(err)
	return made
}

func create() {
	request := kmsg.NewPtrCreateTopicsRequest()
	request.Topics = []kmsg.CreateTopicsRequestTopic{{Topic: "orders", NumPartitions: 1, ReplicationFactor: 3}}
	answer, err := request.RequestWith(ctx, client())
	must(err)
	equal(answer.Topics[0].ErrorCode, int16(0))
}

func read(consumer *kgo.Client, count int) (records []*kgo.Record) {
	for len(records) < count {
		fetches := consumer.PollRecords(ctx, count-len(records))
		must(fetches.Err())
		records = append(records, fetches.Records()...)
	}
	return records
}

func values(consumer *kgo.Client, count int) string {
	var list []string
	for _, record := range read(consumer, count) {
		list = append(list, string(record.Value))
	}
	return strings.Join(list, " ")
}

func codecs() {
	consumer := client(kgo.ConsumeTopics("orders"))
	for number, codec := range []kgo.CompressionCodec{
		kgo.NoCompression(), kgo.GzipCompression(), kgo.SnappyCompression(), kgo.Lz4Compression(), kgo.ZstdCompression(),
	} {
		headers := []kgo.RecordHeader{{Key: "twice", Value: []byte{0, 255}}, {Key: "twice"}}
		sent := &kgo.Record{Key: []byte{255}, Value: bytes.Repeat([]byte{0, 200}, 500), Headers: headers}
		must(client(kgo.ProducerBatchCompression(codec)).ProduceSync(ctx, sent).FirstErr())
		got := read(consumer, 1)[0]
		equal([]any{got.Key, got.Value, got.Headers}, []any{sent.Key, sent.Value, headers})
		equal(got.Timestamp.UnixMilli(), sent.Timestamp.UnixMilli())
		equal(got.Attrs.CompressionType(), uint8(number))
	}
}

// Each member goes on at the commit of the one before.
func group() {
	producer := client()
	for _, value := range strings.Fields("a b c d") {
		must(producer.ProduceSync(ctx, kgo.StringRecord(value)).FirstErr())
	}
	for _, expected := range []string{"a b", "c d"} {
		member := client(kgo.ConsumeTopics("orders"), kgo.ConsumerGroup("billing"), kgo.DisableAutoCommit())
		equal(values(member, 2), expected)
		must(member.CommitUncommittedOffsets(ctx))
		member.Close()
	}
}

func transactions() {
	producer := client(kgo.TransactionalID("till"))
	for _, value := range strings.Fields("first aborted third") {
		must(producer.BeginTransaction())
		must(producer.ProduceSync(ctx, kgo.StringRecord(value)).FirstErr())
		must(producer.EndTransaction(ctx, value != "aborted"))
	}
	equal(values(client(kgo.ConsumeTopics("orders"), kgo.FetchIsolationLevel(kgo.ReadCommitted())), 2), "first third")
	equal(values(client(kgo.ConsumeTopics("orders")), 3), "first aborted third")
}

func main() {
	create()
	map[string]func(){"codecs": codecs, "group": group, "transactions": transactions}[os.Args[1]]()
}
