// A fixture for Go: each test has a `partitura serve` of its own.
package orders

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
)

// Starts a cluster that ends with the test. The function posts to its API, and returns the answer.
func kafka(t *testing.T) (brokers []string, api func(path, body string) map[string]any) {
	server := exec.CommandContext(t.Context(), cmp.Or(os.Getenv("PARTITURA"), "partitura"), "serve", "--port", "0")
	output, _ := server.StdoutPipe()
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Wait() })
	var bootstrap, page string
	if _, err := fmt.Fscanf(output, "ready: bootstrap %s page %s", &bootstrap, &page); err != nil {
		t.Fatal(err)
	}
	return strings.Split(bootstrap, ","), func(path, body string) (answer map[string]any) {
		url, fragment, _ := strings.Cut(page, "#")
		request, _ := http.NewRequest("POST", url+"api/"+path, strings.NewReader(body))
		if token, ok := strings.CutPrefix(fragment, "live;token="); ok {
			request.Header.Set("Authorization", "Bearer "+token)
		}
		response, err := http.DefaultClient.Do(request)
		if err != nil || json.NewDecoder(response.Body).Decode(&answer) != nil || response.StatusCode != 200 {
			t.Fatal(err, answer)
		}
		return answer
	}
}

func TestAnOrderIsStoredOnceIfItsAnswerIsLost(t *testing.T) {
	brokers, api := kafka(t)
	api("actions", "lose-answer")
	client, _ := kgo.NewClient(kgo.SeedBrokers(brokers...), kgo.AllowAutoTopicCreation())
	defer client.Close()
	client.Produce(t.Context(), &kgo.Record{Topic: "orders", Value: []byte("order 1")}, nil)
	api("wait", `{"for": "fault-hit"}`)
	client.Flush(t.Context())
	if verdict := api("reset", ""); verdict["acknowledged"] != 1.0 || verdict["stored_again"] != 0.0 {
		t.Fatal(verdict)
	}
}
